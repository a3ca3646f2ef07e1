package io.restante.amqp;

import java.util.concurrent.atomic.AtomicLong;

/** Bytes that the connections of a node share. */
public final class Budget {
  private final long limit;
  private final AtomicLong used = new AtomicLong();

  public Budget(long limit) {
    this.limit = limit;
  }

  /** Counts bytes that exist already. A negative number frees them. */
  public void add(long bytes) {
    used.addAndGet(bytes);
  }

  /** Counts bytes if they fit. Returns false if they do not. */
  public boolean take(long bytes) {
    if (used.addAndGet(bytes) <= limit) {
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
