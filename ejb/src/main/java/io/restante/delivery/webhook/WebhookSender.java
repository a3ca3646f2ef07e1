package io.restante.delivery.webhook;

import io.micrometer.core.instrument.Counter;
import io.restante.delivery.webhook.WebhookDelivery.DueWebhook;
import io.restante.delivery.webhook.WebhookLanes.Result;
import io.restante.engine.outbox.EventType;
import io.restante.engine.outbox.OutboxService;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.keys.MissingKeyException;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.platform.time.Ticker;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Calls the webhooks of mailboxes with new mail, on its own threads, with a lane for each host. It
 * reads the webhook, the grants of its principal and the pending envelopes just before the call.
 */
@ApplicationScoped
class WebhookSender implements WebhookLanes.Sender {
  /** The threads that use the database at the same time. Requests need the same pool. */
  private static final int MAX_DATABASE_THREADS = 8;

  private static final long DATABASE_WAIT_SECONDS = 60;
  private static final long IDLE_SECONDS = 30;

  /** The principal that registered the webhook has lost its grant. */
  private static final String NOT_PERMITTED = "NOT_PERMITTED";

  private static final MetricDefinition CALLS =
      new MetricDefinition("restante_webhook_calls_total", "Webhook calls of this node");
  private static final String LOG_SUBJECT = "Recording the result of a webhook call";

  @Inject private WebhookDelivery deliveries;
  @Inject private OutboxService events;
  @Inject private WebhookCalls calls;
  @Inject private WebhookSettings settings;
  @Inject private TransactionRetry retry;
  @Inject private Ticker ticker;
  @Inject private MeterFactory meters;
  @Inject private DispatchGate gate;
  @Inject private Clock clock;
  @Resource private ManagedThreadFactory threadFactory;

  /**
   * By mailbox. The event that got the answer stores its time, and this also holds back the later
   * events. A new webhook has a new secret, so the wait of the former one does not hold for it.
   */
  private final RetryAfterCache<WebhookSecret> waits = new RetryAfterCache<>();

  private final Semaphore database = new Semaphore(MAX_DATABASE_THREADS, true);

  private ThreadPoolExecutor threads;
  private WebhookLanes lanes;

  @PostConstruct
  void start() {
    threads =
        new ThreadPoolExecutor(
            WebhookLanes.threadsFor(WebhookLanes.HOST_CONCURRENCY),
            WebhookLanes.threadsFor(WebhookConfig.MAX_CALLS_PER_HOST),
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            threadFactory);
    threads.allowCoreThreadTimeOut(true);
    lanes = new WebhookLanes(threads, this, ticker::nanos);
  }

  void registerMeters() {
    meters.gauge(
        new MetricDefinition("restante_webhook_waiting", "Webhook calls that wait"),
        lanes::waiting);
    List.of("success", "failure", "refused").forEach(this::calls);
  }

  @PreDestroy
  void stop() {
    threads.shutdownNow();
  }

  /** Adds a call for a mailbox, if it needs one now. Does not wait for the call. */
  void enqueue(long mailboxId, long eventId) {
    int callsPerHost = settings.get().callsPerHost();
    int poolSize = WebhookLanes.threadsFor(callsPerHost);
    if (threads.getCorePoolSize() != poolSize) {
      threads.setCorePoolSize(poolSize);
    }
    lanes.setCallsPerHost(callsPerHost);
    // Backpressure: on a busy node, events wait in the broker. In a full lane, each would cost a
    // postponement, and take more time from the calls.
    withDatabase(() -> findDue(mailboxId, eventId))
        .ifPresent(due -> lanes.add(due.target().url().hostAndPort(), mailboxId, eventId));
  }

  @Override
  public Result send(long mailboxId, long eventId) {
    try {
      return withDatabase(() -> findDue(mailboxId, eventId))
          .map(due -> call(due, eventId))
          .orElse(Result.NO_CALL);
    } catch (MissingKeyException elsewhere) {
      returnUncounted(eventId);
      return Result.NO_CALL;
    } catch (RuntimeException failure) {
      FailureLog.failed(LOG_SUBJECT, failure);
      return Result.NO_CALL;
    }
  }

  @Override
  public void covered(long mailboxId, long eventId) {
    try {
      retry.run(() -> events.covered(EventType.WEBHOOK, mailboxId, eventId));
    } catch (RuntimeException failure) {
      FailureLog.failed(LOG_SUBJECT, failure);
    }
  }

  @Override
  public void postpone(long mailboxId, long eventId, String code, Duration delay) {
    try {
      events.postpone(eventId, code, delay);
      calls("refused").increment();
    } catch (RuntimeException failure) {
      FailureLog.failed(LOG_SUBJECT, failure);
    }
  }

  /**
   * Ends an attempt because this node does not have the encryption key of the webhook. Another node
   * may have it.
   */
  private void returnUncounted(long eventId) {
    try {
      events.returnUncounted(eventId);
    } catch (RuntimeException failure) {
      FailureLog.failed(LOG_SUBJECT, failure);
    }
  }

  /** Returns the webhook if it is to be called now. Otherwise ends the attempt of the event. */
  private Optional<DueWebhook> findDue(long mailboxId, long eventId) {
    if (!gate.isRunning()) {
      events.hold(eventId);
      return Optional.empty();
    }
    DueWebhook due = deliveries.find(mailboxId).orElse(null);
    Instant now = clock.instant();
    if (due == null) {
      finish(eventId);
    } else if (due.notBefore() != null) {
      retry.run(() -> events.replace(eventId, due.events().waitingAgain(now, due.notBefore())));
    } else if (due.target() == null) {
      failed(due, eventId, WebhookOutcome.notSent("STORAGE_DAMAGED"));
    } else if (!due.allowed()) {
      retry.run(() -> deliveries.recordFailure(due, NOT_PERMITTED));
      finish(eventId);
    } else {
      Optional<Instant> retryAt = waits.until(mailboxId, due.target().secret(), now);
      if (retryAt.isEmpty()) {
        return Optional.of(due);
      }
      retry.run(() -> events.holdWithKey(eventId, due.events().backoffKey(), retryAt.get()));
    }
    return Optional.empty();
  }

  private Result call(DueWebhook due, long eventId) {
    WebhookOutcome outcome =
        calls.call(due.target(), due.webhook().body(due.mailbox().address()), eventId);
    if (outcome.retryAfter() != null) {
      waits.add(
          due.mailbox().id(), due.target().secret(), clock.instant().plus(outcome.retryAfter()));
    }
    return withDatabase(
        () -> {
          if (outcome.isSuccess()) {
            retry.run(() -> deliveries.recordSuccess(due, eventId));
            calls("success").increment();
          } else {
            failed(due, eventId, outcome);
          }
          return outcome.result();
        });
  }

  private void failed(DueWebhook due, long eventId, WebhookOutcome outcome) {
    retry.run(() -> deliveries.recordFailure(due, outcome.code()));
    Duration pause = Objects.requireNonNullElse(outcome.retryAfter(), Duration.ZERO);
    if (due.webhook().isShared() && outcome.isUnavailable()) {
      // Otherwise an outage of ten minutes would leave a dead event for each device.
      retry.run(() -> events.backOff(eventId, due.events().backoffKey(), outcome.code(), pause));
    } else {
      events.failed(eventId, outcome.code(), pause);
    }
    calls("failure").increment();
  }

  /** Runs work when it is this thread's turn. If it gets none, the outbox takes the event back. */
  private <T> T withDatabase(Supplier<T> work) {
    try {
      if (!database.tryAcquire(DATABASE_WAIT_SECONDS, TimeUnit.SECONDS)) {
        throw new RejectedExecutionException("Other webhook calls wait for the database.");
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new RejectedExecutionException(stopping);
    }
    try {
      return work.get();
    } finally {
      database.release();
    }
  }

  /** Marks an event as done without a call. */
  private void finish(long eventId) {
    retry.run(() -> events.done(eventId));
  }

  private Counter calls(String outcome) {
    return meters.counter(CALLS, "outcome", outcome);
  }
}
