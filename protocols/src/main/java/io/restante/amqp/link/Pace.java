package io.restante.amqp.link;

import io.restante.protocol.lease.Holder;
import java.time.Duration;

/** How often something has happened on a link in its last whole periods. */
final class Pace {
  private final Holder clock;
  private final Duration period;
  private long begun;
  private int current;
  private int last;
  private int beforeLast;

  Pace(Holder clock, Duration period) {
    this.clock = clock;
    this.period = period;
    this.begun = clock.now();
  }

  void count() {
    endPeriod();
    current++;
  }

  /** Returns the number of the last period. */
  int last() {
    endPeriod();
    return last;
  }

  /** Returns the lower number of the last two periods, which a single burst does not raise. */
  int steady() {
    endPeriod();
    return Math.min(last, beforeLast);
  }

  private void endPeriod() {
    if (clock.isOver(period, begun)) {
      beforeLast = last;
      last = clock.isOver(period.multipliedBy(2), begun) ? 0 : current;
      current = 0;
      begun = clock.now();
    }
  }
}
