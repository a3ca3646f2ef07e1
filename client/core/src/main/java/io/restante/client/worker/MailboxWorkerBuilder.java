package io.restante.client.worker;

import io.restante.client.http.Backoff;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * The settings of a worker for a mailbox. A handler is required. Envelopes have no leases, so run
 * only one worker for a mailbox.
 */
public final class MailboxWorkerBuilder {
  static final Backoff DEFAULT_RETRIES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));

  private final WorkerContext context;
  private final MailboxAddress mailbox;
  private Handler<? super PendingEnvelope> handler;
  private int concurrency = WorkerBuilder.DEFAULT_CONCURRENCY;
  private Order order = Order.PER_SENDER;
  private Backoff retries = DEFAULT_RETRIES;
  private Executor executor;

  /** The order in which envelopes are handled. */
  public enum Order {
    /** An envelope waits until the earlier ones of its sender are handled. */
    PER_SENDER,
    /** An envelope waits only for a free handler. */
    NONE
  }

  /** The settings at the start of a worker. */
  record Settings(
      MailboxAddress mailbox,
      Handler<? super PendingEnvelope> handler,
      int concurrency,
      Order order,
      Backoff retries,
      Executor executor) {}

  /** Creates the builder of {@code client.worker(mailbox)}. */
  public MailboxWorkerBuilder(WorkerContext context, MailboxAddress mailbox) {
    this.context = context;
    this.mailbox = mailbox;
  }

  /**
   * Sets the handler, which also gets {@code ACK} envelopes. If it returns, its envelope is
   * committed. If it throws anything but {@link DiscardException}, it gets the envelope again.
   */
  public MailboxWorkerBuilder handler(Handler<? super PendingEnvelope> handler) {
    this.handler = Objects.requireNonNull(handler);
    return this;
  }

  /** Sets the number of handlers that run at the same time. Default: 8. */
  public MailboxWorkerBuilder concurrency(int handlers) {
    concurrency = WorkerBuilder.requireConcurrency(handlers);
    return this;
  }

  /** Sets the order. Default: {@link Order#PER_SENDER}. */
  public MailboxWorkerBuilder order(Order order) {
    this.order = Objects.requireNonNull(order);
    return this;
  }

  /**
   * Sets the delay after a failed handler, which doubles with each failure. Default: 1 second, up
   * to 5 minutes.
   */
  public MailboxWorkerBuilder retryDelay(Duration first, Duration longest) {
    if (first.isNegative() || first.isZero() || longest.compareTo(first) < 0) {
      throw new IllegalArgumentException(
          "The first retryDelay must be positive, and at most the longest.");
    }
    retries = new Backoff(first, longest);
    return this;
  }

  /**
   * Sets the executor of the handlers, which the worker never shuts down. Default: own platform
   * threads.
   */
  public MailboxWorkerBuilder executor(Executor threads) {
    executor = Objects.requireNonNull(threads);
    return this;
  }

  /** Starts a worker, and does not wait for the server. */
  public Worker start() {
    return new MailboxWorker(
            context,
            new Settings(
                mailbox,
                WorkerBuilder.requireHandler(handler),
                concurrency,
                order,
                retries,
                executor))
        .start();
  }
}
