package io.restante.inbox.service;

import io.restante.engine.outbox.DeadLetterReference;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;

/** Creates references to dead messages, which administrators see in {@code restante.dlq.inbox}. */
final class InboxReference {
  static final String KIND = "inbox";

  /** An outbox event has room for 1,024 characters. The other fields need up to 400. */
  private static final int MAX_NAMES = 600;

  private static final String REASON = "HANDLER_FAILED";

  private InboxReference() {}

  /**
   * Returns a reference to a dead message. If its names are too long for an outbox event, they are
   * left out, and the message can be retried only over REST.
   */
  static DeadLetterReference of(InboxScope scope, MessageId id, InboxStore.State dead) {
    String resource = scope.resource();
    String name = id.encoded();
    boolean fits = resource.length() + name.length() <= MAX_NAMES;
    return new DeadLetterReference(
        KIND,
        scope.domain(),
        fits ? resource : null,
        fits ? name : null,
        0,
        dead.generation(),
        REASON,
        dead.attempts(),
        dead.receivedAt());
  }

  /** Returns true if the reference has the names of the message. */
  static boolean isWhole(DeadLetterReference reference) {
    return reference.domain() != null
        && reference.resource() != null
        && reference.messageId() != null;
  }
}
