package io.restante.platform.job;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Names threads by their job, such as {@code restante-push-calls-17}, so that a thread dump or a
 * profile shows who works. docs/internals/mechanisms.md lists all jobs.
 */
public final class NamedThreads {
  /** Several pools can have one job, and no two threads may have one name. */
  private static final AtomicLong NUMBERS = new AtomicLong();

  private NamedThreads() {}

  /**
   * @param managed the server's factory, which gives a thread the context of the application
   */
  public static ThreadFactory of(ThreadFactory managed, String job) {
    return task -> {
      Thread thread = managed.newThread(task);
      thread.setName("restante-" + job + "-" + NUMBERS.incrementAndGet());
      return thread;
    };
  }
}
