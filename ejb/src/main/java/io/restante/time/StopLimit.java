package io.restante.time;

import java.time.Duration;

/**
 * All waits of beans while a node stops. A stop must end within ten seconds, so their sum is less.
 * Each limit applies to all threads of its bean together. No other {@code @PreDestroy} may wait.
 */
public enum StopLimit {
  /** AMQP connections release their messages. */
  AMQP(750),

  /** The node records its stop. */
  REPORT(1_000),
  /** The loops of schedules and sagas end their rounds. */
  DUE_WORK(1_000),

  /** Forwards release their messages. */
  FORWARDS(2_000),

  /** The pipelines answer the commands that they have accepted. */
  COMMANDS(5_000);

  private final int millis;

  StopLimit(int millis) {
    this.millis = millis;
  }

  /** Returns the end of a wait that begins now. */
  public Deadline fromNow() {
    return Deadline.in(Duration.ofMillis(millis));
  }
}
