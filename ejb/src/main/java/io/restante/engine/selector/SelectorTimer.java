package io.restante.engine.selector;

import io.restante.platform.time.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Limits the time that a search spends in its selector, because other requests wait for its thread.
 * The number of messages is no such limit: a selector can have a thousand {@code LIKE}, and each of
 * them reads a property of any length. Not thread-safe.
 */
public final class SelectorTimer {
  /** A usual selector decides 10,000 messages in less time. */
  public static final Duration LIMIT = Duration.ofMillis(100);

  private long nanosLeft;

  public SelectorTimer() {
    this(LIMIT);
  }

  public SelectorTimer(Duration limit) {
    nanosLeft = limit.toNanos();
  }

  public boolean hasTime() {
    return nanosLeft > 0;
  }

  /**
   * Decides a message, and counts the time. Returns nothing if the time ends before the decision.
   *
   * @param mayStop false to decide the message, however long that takes
   */
  public Optional<Boolean> matches(
      Selector selector, Function<String, Object> fields, boolean mayStop) {
    Deadline end = new Deadline(System.nanoTime() + nanosLeft);
    // Without values, the remaining conditions cost nothing.
    boolean matches =
        selector.matches(identifier -> mayStop && end.isOver() ? null : fields.apply(identifier));
    nanosLeft = end.nanoTime() - System.nanoTime();
    return mayStop && !hasTime() ? Optional.empty() : Optional.of(matches);
  }
}
