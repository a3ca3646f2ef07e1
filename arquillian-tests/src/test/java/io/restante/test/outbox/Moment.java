package io.restante.test.outbox;

import io.restante.test.harness.Hold;

/** A moment in the life of an outbox event at which a test kills the node. */
enum Moment {
  /** The dispatcher has claimed the events. The broker has none of them. */
  CLAIMED("io.restante.engine.outbox.OutboxPublisher", "publish(java.util.List)", "ENTRY", "TRUE"),

  /** The broker has the events, but the dispatcher has not gone on. */
  PUBLISHED("io.restante.engine.outbox.OutboxPublisher", "publish(java.util.List)", "EXIT", "TRUE"),

  /** The consumer has the message, but has done nothing yet. */
  RECEIVED("io.restante.mailbox.service.AcknowledgementConsumer", "carryOut", "ENTRY", "TRUE"),

  /** The transaction contains the effect and the state DONE, but is not committed. */
  HANDLED(
      "io.restante.engine.outbox.Outbox",
      "done(java.util.SortedSet, java.time.Instant)",
      "EXIT",
      "NOT $1.isEmpty()"),

  /** The event is DONE, but the broker still has the message. */
  DONE("io.restante.mailbox.service.AcknowledgementConsumer", "carryOut", "EXIT", "TRUE");

  private static final String RULE =
      """
      RULE wait when %1$s
      CLASS %2$s
      METHOD %3$s
      AT %4$s
      IF %5$s AND incrementCounter("%1$s") == 1
      DO %6$s
      ENDRULE

      """;

  private final String type;
  private final String method;
  private final String place;
  private final String condition;

  Moment(String type, String method, String place, String condition) {
    this.type = type;
    this.method = method;
    this.place = place;
    this.condition = condition;
  }

  /** Returns the Byteman rule that holds a thread at this moment. */
  String rule(Hold hold) {
    return RULE.formatted(this, type, method, place, condition, hold.action());
  }
}
