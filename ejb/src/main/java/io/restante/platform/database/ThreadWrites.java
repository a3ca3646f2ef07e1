package io.restante.platform.database;

/**
 * Counts the statements of {@link SqlStatement} and {@link BulkInsert} with which the thread has
 * changed rows. Two equal counts show a transaction that its commit may not flush.
 */
public final class ThreadWrites {
  private static final ThreadLocal<Long> COUNT = ThreadLocal.withInitial(() -> 0L);

  private ThreadWrites() {}

  public static long count() {
    return COUNT.get();
  }

  static void add() {
    COUNT.set(COUNT.get() + 1);
  }
}
