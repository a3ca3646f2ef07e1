package io.restante.engine.outbox;

import java.util.Optional;

/** The types of outbox events. The names are stored. */
public enum OutboxEventType {
  /** Tells a sender that its envelope was finalized. */
  ACKNOWLEDGEMENT("ack"),

  /** Calls the webhook of a mailbox that has new mail. */
  WEBHOOK("webhook"),

  /** Publishes the reference to a dead letter, so that administrators see it. */
  DEAD_LETTER(null),

  /**
   * Stores the outcome of an envelope as a message in a queue. It shares the queues of
   * acknowledgements in Artemis, so it needs no configuration of the server.
   */
  REPORT("ack");

  private final String kind;

  OutboxEventType(String kind) {
    this.kind = kind;
  }

  /**
   * Returns the end of the names of two queues: {@code restante.<kind>} for events of this type,
   * and {@code restante.dlq.<kind>} for references to dead ones. Empty if Restante does not consume
   * the events itself.
   */
  Optional<String> kind() {
    return Optional.ofNullable(kind);
  }
}
