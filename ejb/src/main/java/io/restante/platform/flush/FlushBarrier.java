package io.restante.platform.flush;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.FailureLog;
import io.restante.platform.job.NamedThreads;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Lets a read wait until all that it has seen is on disk. InnoDB shows a commit before its flush,
 * so a crash could take back an item, a position or a revision that a reader has got.
 *
 * <p>The flush needs a connection of Restante's own pool. So a caller should not hold one while it
 * waits.
 */
@ApplicationScoped
public class FlushBarrier {
  private static final int THREADS = 3;
  private static final Duration STALL_TIME = Duration.ofSeconds(1);

  /** Longer than the 8 seconds after which the driver ends a silent connection. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final RedoLog log = new RedoLog();

  @Resource private ManagedThreadFactory threadFactory;

  private ThreadPoolExecutor threads;
  private SharedFlushes flushes;

  @PostConstruct
  void start() {
    threads =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            NamedThreads.of(threadFactory, "flushes"));
    flushes = new SharedFlushes(log::flush, threads, STALL_TIME, TIMEOUT);
  }

  /** Starts the threads. If the call of an application started one, it would keep its classes. */
  public void startThreads() {
    threads.prestartAllCoreThreads();
  }

  @PreDestroy
  void stop() {
    threads.shutdown();
  }

  /**
   * Runs a read, and returns its result when no crash can take it back.
   *
   * @throws RestanteException UNAVAILABLE if the database has not confirmed this
   */
  public <T> T read(Supplier<T> read) {
    Runnable flush = begin();
    T result = read.get();
    flush.run();
    return result;
  }

  /**
   * Runs a write. If the write is refused because of stored rows, waits for them as {@link #read}
   * does, because the rollback flushes nothing.
   */
  public <T> T write(Supplier<T> write) {
    Runnable flush = begin();
    try {
      return write.get();
    } catch (RestanteException refusal) {
      if (refusal.code().decided()) {
        flush.run();
      }
      throw refusal;
    }
  }

  /** Returns the wait for the end of a read that begins now. Any thread may run it, also again. */
  public Runnable begin() {
    long began = System.nanoTime();
    return () -> await(began);
  }

  private void await(long began) {
    if (log.needsNoFlush()) {
      return;
    }
    long runsSince;
    try {
      runsSince = flushes.await();
    } catch (SharedFlushes.FailedException failure) {
      FailureLog.failed("The flush after a read", failure);
      throw unavailable("The database did not confirm that the result is on its disk.", failure);
    }
    if (runsSince - began > 0) {
      throw unavailable("The database has restarted during the request.", null);
    }
  }

  private static RestanteException unavailable(String reason, Throwable cause) {
    return new RestanteException(
        ErrorCode.UNAVAILABLE, reason + " Repeat the request.", Duration.ofSeconds(1), cause);
  }
}
