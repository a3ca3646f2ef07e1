package io.restante.engine.outbox;

import io.restante.platform.database.TimeIndex;
import java.time.Duration;

/**
 * Events that the dispatcher claims together, the oldest first. The classes take turns, so a
 * backlog of one does not delay the others.
 */
public enum OutboxEventClass {
  ACKNOWLEDGEMENT(OutboxEventType.ACKNOWLEDGEMENT, ""),
  WAKE_UP(OutboxEventType.WEBHOOK, "detail <> '" + OutboxIntent.BROADCAST + "' AND "),
  BROADCAST(OutboxEventType.WEBHOOK, "detail = '" + OutboxIntent.BROADCAST + "' AND "),
  DEAD_LETTER(OutboxEventType.DEAD_LETTER, ""),
  REPORT(OutboxEventType.REPORT, "");

  /**
   * No index separates the two classes of webhook events, so a search for wake-ups passes those of
   * a broadcast that became due within this time. A wake-up whose commit takes longer is found by
   * the next search from the start of the index.
   */
  private static final Duration WAKE_UP_MARGIN = Duration.ofMillis(500);

  private final OutboxEventType type;
  private final String condition;

  OutboxEventClass(OutboxEventType type, String detailCondition) {
    this.type = type;
    this.condition = "event_type = '" + type + "' AND " + detailCondition;
  }

  OutboxEventType type() {
    return type;
  }

  /** Returns the beginning of a WHERE clause that selects the class. */
  String condition() {
    return condition;
  }

  /** Returns the times at which the events of the class are due. */
  TimeIndex dueTimes() {
    TimeIndex index = TimeIndex.of("outbox", "outbox_due", "due_at", condition);
    return this == WAKE_UP ? index.withMargin(WAKE_UP_MARGIN) : index;
  }
}
