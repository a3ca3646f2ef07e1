package io.restante.amqp.connection;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Starts the next tick of one connection, at the earliest time that was asked for. */
final class TickTimer {
  private final ScheduledExecutorService timers;
  private Runnable tick;
  private boolean isSet;
  private long due;

  /** The tick runs on the thread of the timers, so it must not block. */
  TickTimer(ScheduledExecutorService timers, Runnable tick) {
    this.timers = timers;
    this.tick = tick;
  }

  synchronized void tickWithin(Duration delay, long now) {
    long wanted = now + delay.toNanos();
    if (!isSet || wanted - due < 0) {
      isSet = true;
      due = wanted;
      var unused = timers.schedule(() -> fire(wanted), delay.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  /** Ends the ticks. The scheduled tasks then no longer keep the connection in memory. */
  synchronized void stop() {
    tick = () -> {};
  }

  private synchronized void fire(long time) {
    if (isSet && time == due) {
      isSet = false;
      tick.run();
    }
  }
}
