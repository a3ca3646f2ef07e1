package io.restante.inbox.service;

import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;

/** The primary key of a message in the inbox. */
public record MessageKey(InboxScope scope, MessageId id) {}
