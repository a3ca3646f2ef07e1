package io.restante.platform.config;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the heap bytes of several users against one limit. It never blocks. A budget may be a part
 * of a larger budget, and then its bytes count in both.
 */
public final class MemoryBudget {
  private final long limit;
  private final MemoryBudget whole;
  private final AtomicLong used = new AtomicLong();

  public MemoryBudget(long limit) {
    this(limit, null);
  }

  private MemoryBudget(long limit, MemoryBudget whole) {
    this.limit = limit;
    this.whole = whole;
  }

  /** Returns a budget with its own limit, whose bytes also count in this one. */
  public MemoryBudget part(long limitOfPart) {
    return new MemoryBudget(limitOfPart, this);
  }

  /** Counts bytes that exist already. A negative number frees them. */
  public void add(long bytes) {
    used.addAndGet(bytes);
    if (whole != null) {
      whole.add(bytes);
    }
  }

  /** Counts bytes if they fit. Returns false if they do not. */
  public boolean take(long bytes) {
    if (used.addAndGet(bytes) <= limit && (whole == null || whole.take(bytes))) {
      return true;
    }
    used.addAndGet(-bytes);
    return false;
  }

  public boolean isUsedUp() {
    return used.get() >= limit;
  }

  public long used() {
    return used.get();
  }

  public long limit() {
    return limit;
  }
}
