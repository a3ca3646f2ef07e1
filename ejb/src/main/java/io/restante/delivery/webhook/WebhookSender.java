package io.restante.delivery.webhook;

import io.micrometer.core.instrument.Counter;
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
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Calls the webhooks of mailboxes with new mail, on its own threads, with a lane for each host. It
 * reads the webhook and the grants of its principal just before the call.
 */
@ApplicationScoped
class WebhookSender implements WebhookLanes.Sender {
  private static final int THREADS = 2 * WebhookLanes.SHARED_THREADS;
  private static final long IDLE_SECONDS = 30;

  /** The principal that registered the webhook may no longer receive from the mailbox. */
  private static final String NOT_PERMITTED = "NOT_PERMITTED";

  private static final MetricDefinition CALLS =
      new MetricDefinition("restante_webhook_calls_total", "Webhook calls of this node");
  private static final String LOG_SUBJECT = "Recording the result of a webhook call";

  @Inject private WebhookDelivery deliveries;
  @Inject private OutboxService events;
  @Inject private WebhookCalls calls;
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

  private ThreadPoolExecutor threads;
  private WebhookLanes lanes;

  @PostConstruct
  void start() {
    threads =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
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

  /** Adds a call of a mailbox's webhook, if it has one. Does not wait for the call. */
  void enqueue(long mailboxId, long eventId) {
    Optional<WebhookDelivery.DueWebhook> due = deliveries.find(mailboxId);
    if (due.isEmpty()) {
      finish(eventId);
    } else if (due.get().target() == null) {
      failed(mailboxId, eventId, WebhookOutcome.notSent("STORAGE_DAMAGED"));
    } else {
      lanes.add(due.get().target().url().hostAndPort(), mailboxId, eventId);
    }
  }

  @Override
  public boolean send(long mailboxId, long eventId) {
    try {
      if (!gate.isRunning()) {
        events.hold(eventId);
        return true;
      }
      Optional<WebhookDelivery.DueWebhook> due = deliveries.find(mailboxId);
      if (due.isEmpty()) {
        finish(eventId);
        return true;
      }
      if (!due.get().allowed()) {
        recordFailure(mailboxId, NOT_PERMITTED);
        finish(eventId);
        return true;
      }
      if (due.get().target() == null) {
        failed(mailboxId, eventId, WebhookOutcome.notSent("STORAGE_DAMAGED"));
        return true;
      }
      return call(mailboxId, due.get(), eventId);
    } catch (MissingKeyException elsewhere) {
      returnUncounted(eventId);
      return true;
    } catch (RuntimeException failure) {
      FailureLog.failed(LOG_SUBJECT, failure);
      return true;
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

  /** Returns as {@link #send} does. */
  private boolean call(long mailboxId, WebhookDelivery.DueWebhook due, long eventId) {
    WebhookSecret webhook = due.target().secret();
    Optional<Instant> notBefore = waits.until(mailboxId, webhook, clock.instant());
    if (notBefore.isPresent()) {
      events.hold(eventId, notBefore.get());
      return true;
    }
    WebhookOutcome outcome = calls.call(due.target(), due.mailbox().mailbox(), eventId);
    if (outcome.isSuccess()) {
      retry.run(() -> deliveries.recordSuccess(mailboxId, eventId));
      calls("success").increment();
      return true;
    }
    if (outcome.retryAfter() != null) {
      waits.add(mailboxId, webhook, clock.instant().plus(outcome.retryAfter()));
    }
    failed(mailboxId, eventId, outcome);
    return outcome.answered();
  }

  private void failed(long mailboxId, long eventId, WebhookOutcome outcome) {
    recordFailure(mailboxId, outcome.code());
    events.failed(
        eventId, outcome.code(), Objects.requireNonNullElse(outcome.retryAfter(), Duration.ZERO));
    calls("failure").increment();
  }

  private void recordFailure(long mailboxId, String code) {
    retry.run(() -> deliveries.recordFailure(mailboxId, code));
  }

  /** Marks an event as done without a call, because there is no receiver. */
  private void finish(long eventId) {
    retry.run(() -> events.done(eventId));
  }

  private Counter calls(String outcome) {
    return meters.counter(CALLS, "outcome", outcome);
  }
}
