package io.restante.platform.time;

import java.time.Duration;

/**
 * Limits how long each bean waits while the node stops. A stop must end within ten seconds. Only
 * {@link #PUSH_CALLS} and {@link #DELIVERIES} wait for a peer. The others wait for the database,
 * and are short if it answers. Each limit applies to all threads of its bean together. No other
 * {@code @PreDestroy} may wait.
 */
public enum ShutdownTimeout {
  /** AMQP connections release their messages. */
  AMQP(750),

  /** The deliveries to message-driven beans of applications commit. */
  DELIVERIES(1_000),
  /** The messages of the other deliveries are released. */
  DELIVERY_RELEASES(500),

  /** The finishes of prepared commits. */
  FINISHES(250),
  /** The endpoints of pushes answer the calls that run. */
  PUSH_CALLS(5_000),
  /** Pushes release the messages of the other calls. */
  PUSH_RELEASES(1_000),
  /** The node records its stop. */
  REPORT(1_000),
  /** The loops of schedules and sagas end their rounds. */
  DUE_WORK(1_000),

  /** Forwards release their messages. */
  FORWARDS(2_000),

  /** The pipelines answer the commands that they have accepted. */
  COMMANDS(5_000);

  private final int millis;

  ShutdownTimeout(int millis) {
    this.millis = millis;
  }

  /** Returns the end of a wait that begins now. */
  public Deadline fromNow() {
    return Deadline.in(Duration.ofMillis(millis));
  }
}
