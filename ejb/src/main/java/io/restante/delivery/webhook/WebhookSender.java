package io.restante.delivery.webhook;

import io.micrometer.core.instrument.Counter;
import io.restante.delivery.webhook.WebhookDelivery.DueWebhook;
import io.restante.delivery.webhook.WebhookLanes.Result;
import io.restante.delivery.webhook.WebhookStore.ServedMailbox;
import io.restante.engine.outbox.AttemptResult;
import io.restante.engine.outbox.DueOutboxEvent;
import io.restante.engine.outbox.OutboxEventType;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.platform.config.RateLimitedLog;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.ReadBatcher;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.job.NamedThreads;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Calls the webhooks of mailboxes with new mail, on its own threads, with a lane for each host. It
 * reads the webhook, the grants of its principal and the pending envelopes just before the call.
 */
@ApplicationScoped
class WebhookSender implements WebhookLanes.Sender {
  // The category is released, so it differs from the name of the class.
  private static final RateLimitedLog LOG =
      new RateLimitedLog(Logger.getLogger("io.restante.webhook.WebhookDelivery"));

  /** The timeout is longer than the 8 seconds after which the driver ends a silent connection. */
  private static final ReadBatcher.Limits CHECK_LIMITS =
      new ReadBatcher.Limits(
          WebhookConfig.MAX_CALLS_PER_HOST, 1_000, Duration.ofSeconds(1), Duration.ofSeconds(15));

  /** The threads that read the checks and store the results. Requests need the same pool. */
  private static final int DATABASE_THREADS = 3;

  private static final long IDLE_SECONDS = 30;

  /** The principal that registered the webhook has lost its grant. */
  private static final String NOT_PERMITTED = "NOT_PERMITTED";

  private static final MetricDefinition CALLS =
      new MetricDefinition("restante_webhook_calls_total", "Webhook calls of this node");
  @Inject private WebhookDelivery deliveries;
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

  private ThreadPoolExecutor threads;
  private ExecutorService databaseThreads;
  private WebhookLanes lanes;
  private ReadBatcher<Long, RequestDecision<DueWebhook>> checks;
  private CallRecordBuffer results;

  @PostConstruct
  void start() {
    threads =
        new ThreadPoolExecutor(
            WebhookLanes.threadsFor(WebhookLanes.HOST_CONCURRENCY),
            WebhookLanes.threadsFor(WebhookConfig.MAX_CALLS_PER_HOST),
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            NamedThreads.of(threadFactory, "webhook-calls"));
    threads.allowCoreThreadTimeOut(true);
    lanes = new WebhookLanes(threads, this, ticker::nanos);
    databaseThreads =
        Executors.newFixedThreadPool(
            DATABASE_THREADS, NamedThreads.of(threadFactory, "webhook-database"));
    checks = new ReadBatcher<>(deliveries::find, databaseThreads, CHECK_LIMITS);
    results =
        new CallRecordBuffer(batch -> retry.run(() -> deliveries.store(batch)), databaseThreads);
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
    databaseThreads.shutdown();
  }

  /** Adds calls for the mailboxes that need one now. Does not wait for the calls. */
  void enqueue(List<DueOutboxEvent> events) {
    int callsPerHost = settings.get().callsPerHost();
    int poolSize = WebhookLanes.threadsFor(callsPerHost);
    if (threads.getCorePoolSize() != poolSize) {
      threads.setCorePoolSize(poolSize);
    }
    lanes.setCallsPerHost(callsPerHost);
    List<RequestDecision<DueWebhook>> found =
        deliveries.find(events.stream().map(DueOutboxEvent::subjectId).toList());
    for (int i = 0; i < events.size(); i++) {
      DueOutboxEvent event = events.get(i);
      ifCallable(found.get(i), event.id())
          .map(due -> due.target().url().hostAndPort())
          .ifPresent(
              host ->
                  lanes.add(
                      host, new WaitingCall(event.subjectId(), event.id(), event.isBroadcast())));
    }
  }

  @Override
  public Result send(long mailboxId, long eventId) {
    try {
      results.flushFor(mailboxId);
      return ifCallable(checks.read(mailboxId).join(), eventId)
          .map(due -> call(due, eventId))
          .orElse(Result.NO_CALL);
    } catch (RuntimeException failure) {
      FailureLog.failed("A webhook call", failure);
      return Result.NO_CALL;
    }
  }

  @Override
  public void covered(long mailboxId, long eventId) {
    end(AttemptResult.covered(OutboxEventType.WEBHOOK, mailboxId, eventId));
  }

  @Override
  public void postpone(long mailboxId, long eventId, String code, Duration delay) {
    end(AttemptResult.postponed(eventId, code, delay));
    calls("refused").increment();
  }

  /** Returns the webhook if it is to be called now. Otherwise ends the attempt of the event. */
  private Optional<DueWebhook> ifCallable(RequestDecision<DueWebhook> found, long eventId) {
    DueWebhook due = found.result();
    Instant now = clock.instant();
    if (!gate.isRunning()) {
      end(AttemptResult.held(eventId, Duration.ZERO));
    } else if (found.refusal() != null) {
      end(
          found.refusal() instanceof MissingKeyException
              ? AttemptResult.returned(eventId)
              : AttemptResult.aborted(eventId, found.refusal().code().name()));
    } else if (due == null) {
      end(AttemptResult.done(eventId));
    } else if (due.notBefore() != null) {
      end(
          AttemptResult.replaced(
              eventId, due.served().events(false).waitingAgain(now, due.notBefore())));
    } else if (due.target() == null) {
      failed(due.served(), eventId, WebhookOutcome.notSent("STORAGE_DAMAGED"));
    } else if (!due.allowed()) {
      recordFailure(due.served(), NOT_PERMITTED, AttemptResult.done(eventId));
    } else {
      Optional<Instant> retryAt =
          waits.until(due.served().mailbox().id(), due.target().secret(), now);
      if (retryAt.isEmpty()) {
        return Optional.of(due);
      }
      end(
          AttemptResult.heldWithKey(
              eventId, due.served().events(false).backoffKey(), retryAt.get()));
    }
    return Optional.empty();
  }

  private Result call(DueWebhook due, long eventId) {
    ServedMailbox served = due.served();
    WebhookOutcome outcome =
        calls.call(due.target(), served.webhook().body(served.mailbox().address()), eventId);
    if (outcome.retryAfter() != null) {
      waits.add(
          served.mailbox().id(), due.target().secret(), clock.instant().plus(outcome.retryAfter()));
    }
    if (outcome.isSuccess()) {
      results.add(new CallRecord(AttemptResult.done(eventId), served, null));
      calls("success").increment();
    } else {
      failed(served, eventId, outcome);
    }
    return outcome.result();
  }

  private void failed(ServedMailbox served, long eventId, WebhookOutcome outcome) {
    Duration pause = Objects.requireNonNullElse(outcome.retryAfter(), Duration.ZERO);
    // Without a backoff, an outage of ten minutes would leave a dead event for each device.
    recordFailure(
        served,
        outcome.code(),
        served.webhook().isShared() && outcome.isUnavailable()
            ? AttemptResult.backedOff(
                eventId, served.events(false).backoffKey(), outcome.code(), pause)
            : AttemptResult.failed(eventId, outcome.code(), pause));
    calls("failure").increment();
  }

  private void recordFailure(ServedMailbox served, String code, AttemptResult attempt) {
    String domain = served.mailbox().address().domain();
    LOG.warn(
        domain,
        () ->
            served.webhook().isShared()
                ? "The webhook of the domain %s has failed: %s. See GET /domains/%s/webhook."
                    .formatted(domain, code, domain)
                : "A webhook in the domain %s has failed: %s. To find it, run: restantectl list mailboxes --domain %s"
                    .formatted(domain, code, domain));
    results.add(new CallRecord(attempt, served, code));
  }

  private void end(AttemptResult attempt) {
    results.add(CallRecord.withoutCall(attempt));
  }

  private Counter calls(String outcome) {
    return meters.counter(CALLS, "outcome", outcome);
  }
}
