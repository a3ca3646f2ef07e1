package io.restante.inbox.service;

import io.restante.inbox.InboxRecord;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;

/** The primary key of a message in the inbox. */
public record MessageKey(InboxScope scope, MessageId id) {
  static MessageKey of(InboxRecord found) {
    return new MessageKey(found.scope(), found.message().id());
  }
}
