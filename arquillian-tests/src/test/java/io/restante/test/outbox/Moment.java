package io.restante.test.outbox;

import io.restante.test.harness.Hold;

/** A moment in the life of an outbox event at which a test kills the node. */
enum Moment {
  /** The dispatcher has claimed the events. The broker has none of them. */
  CLAIMED(
      "io.restante.engine.outbox.OutboxPublisher", "publish(java.util.List)", "ENTRY", "TRUE", 1),

  /** The broker has the events. Their rows are not PUBLISHED yet. */
  PUBLISHED(
      "io.restante.engine.outbox.OutboxPublisher", "publish(java.util.List)", "EXIT", "TRUE", 1),

  /** The consumer has the message, but has done nothing yet. */
  RECEIVED("io.restante.mailbox.service.AcknowledgementConsumer", "carryOut", "ENTRY", "TRUE", 1),

  /**
   * The transaction contains the effect and the state DONE, but is not committed. The rule applies
   * to the second transaction, because the worker of the mailboxes waits here, and one event must
   * become DONE before.
   */
  HANDLED(
      "io.restante.engine.outbox.Outbox",
      "done(java.util.SortedSet, java.time.Instant)",
      "EXIT",
      "NOT $1.isEmpty()",
      2),

  /** The event is DONE, but the broker still has the message. */
  DONE("io.restante.mailbox.service.AcknowledgementConsumer", "carryOut", "EXIT", "TRUE", 1);

  private static final String RULE =
      """
      RULE wait when %1$s
      CLASS %2$s
      METHOD %3$s
      AT %4$s
      IF %5$s AND incrementCounter("%1$s") == %6$d
      DO %7$s
      ENDRULE

      """;

  private final String type;
  private final String method;
  private final String place;
  private final String condition;
  private final int nth;

  Moment(String type, String method, String place, String condition, int nth) {
    this.type = type;
    this.method = method;
    this.place = place;
    this.condition = condition;
    this.nth = nth;
  }

  /** Returns the Byteman rule that holds a thread at this moment. */
  String rule(Hold hold) {
    return RULE.formatted(this, type, method, place, condition, nth, hold.action());
  }
}
