package io.restante.mailbox.service;

import io.restante.engine.notification.LongPollRunner.Attempt;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.store.StoredEnvelope;
import io.restante.platform.database.ReadBatcher;
import io.restante.platform.flush.FlushBarrier;
import io.restante.platform.job.NamedThreads;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Reads mailboxes for remote callers, in batches (ADR 73). A page that needs further statements
 * continues on other threads, so it delays no batch. Session beans use {@link EnvelopeReader},
 * because they must see the writes of their transaction. A batch waits once for the flush of its
 * rows.
 *
 * <p>A read fails with OVERLOADED if too many reads wait, and with UNAVAILABLE if it takes too long
 * or the node stops.
 */
@ApplicationScoped
public class SharedPulls {
  /** The timeout is longer than the 8 seconds after which the driver ends a silent connection. */
  private static final ReadBatcher.Limits LIMITS =
      new ReadBatcher.Limits(64, 20_000, Duration.ofSeconds(1), Duration.ofSeconds(15));

  private static final int BATCH_THREADS = 4;
  private static final int PAGE_THREADS_PER_CORE = 4;

  /** Half of the default pool of connections. */
  private static final int MAX_PAGE_THREADS = 32;

  private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(30);

  @Inject private PullBatchReader batchReader;
  @Inject private EnvelopeReader reader;
  @Inject private EnvelopePages pages;
  @Inject private FlushBarrier barrier;
  @Resource private ManagedThreadFactory threadFactory;

  private ExecutorService batchThreads;
  private ExecutorService pageThreads;
  private ReadBatcher<PullBatchReader.Pull, PullBatchReader.Rows> batcher;

  /** A managed executor would not finish the accepted pulls while the server is suspended. */
  @PostConstruct
  void start() {
    int cores = Runtime.getRuntime().availableProcessors();
    batchThreads = pool("pull-batches", BATCH_THREADS);
    pageThreads = pool("pull-pages", Math.min(PAGE_THREADS_PER_CORE * cores, MAX_PAGE_THREADS));
    batcher =
        new ReadBatcher<>(
            pulls -> barrier.read(() -> batchReader.read(pulls)), batchThreads, LIMITS);
  }

  @PreDestroy
  void stop() {
    batchThreads.shutdown();
    pageThreads.shutdown();
  }

  /** Returns the sequence of the next envelope. Fails with NOT_FOUND if the mailbox was deleted. */
  CompletionStage<Long> nextSequence(long mailboxId) {
    return batcher
        .read(new PullBatchReader.Pull(mailboxId, null))
        .thenApply(rows -> range(rows).end())
        .exceptionallyCompose(this::refusal);
  }

  CompletionStage<Attempt<EnvelopePage>> pull(long mailboxId, PullQuery query) {
    return batcher
        .read(new PullBatchReader.Pull(mailboxId, query))
        .thenCompose(
            rows -> {
              SequenceRange range = range(rows);
              return page(mailboxId, query, range, rows.envelopes())
                  .thenApply(range::markIfBeyondEnd)
                  .thenApply(page -> new Attempt<>(page, !page.envelopes().isEmpty(), range.end()));
            })
        .exceptionallyCompose(this::refusal);
  }

  private CompletionStage<EnvelopePage> page(
      long mailboxId, PullQuery query, SequenceRange range, List<StoredEnvelope> found) {
    if (found != null && found.stream().allMatch(envelope -> envelope.body() != null)) {
      return CompletableFuture.completedStage(pages.open(mailboxId, query, found));
    }
    // A page that waits for a thread must hold no bodies, so it reads the small ones again.
    return found != null && found.stream().allMatch(envelope -> envelope.body() == null)
        ? alone(() -> reader.open(mailboxId, query, found))
        : alone(() -> barrier.read(() -> reader.page(mailboxId, query, range)));
  }

  private CompletionStage<EnvelopePage> alone(Supplier<EnvelopePage> read) {
    return CompletableFuture.supplyAsync(read, pageThreads)
        .orTimeout(PAGE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static SequenceRange range(PullBatchReader.Rows rows) {
    if (rows.range() == null) {
      throw new NotFoundException();
    }
    return rows.range();
  }

  private <T> CompletionStage<T> refusal(Throwable failure) {
    if (batchThreads.isShutdown()) {
      return refusal(ErrorCode.UNAVAILABLE, "The server is stopping.");
    }
    if (failure.getCause() instanceof TimeoutException) {
      return refusal(ErrorCode.UNAVAILABLE, "The mailbox could not be read in time.");
    }
    return failure.getCause() instanceof RejectedExecutionException
        ? refusal(ErrorCode.OVERLOADED, "Too many pulls are waiting on this node.")
        : CompletableFuture.failedStage(failure);
  }

  private static <T> CompletionStage<T> refusal(ErrorCode code, String reason) {
    return CompletableFuture.failedStage(
        new RestanteException(code, reason + " Repeat the request.", Duration.ofSeconds(1)));
  }

  private ExecutorService pool(String job, int threads) {
    return new ThreadPoolExecutor(
        threads,
        threads,
        0,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(LIMITS.waitingRequests()),
        NamedThreads.of(threadFactory, job));
  }
}
