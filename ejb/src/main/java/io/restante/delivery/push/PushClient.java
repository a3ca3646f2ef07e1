package io.restante.delivery.push;

import io.micrometer.core.instrument.Counter;
import io.restante.delivery.push.outcome.CallResult;
import io.restante.delivery.webhook.AllowedHosts;
import io.restante.delivery.webhook.WebhookGuard;
import io.restante.delivery.webhook.WebhookRefusedException;
import io.restante.delivery.webhook.WebhookUrl;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.http.CheckedAddressClient;
import io.restante.platform.job.NamedThreads;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.Ticker;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.hc.core5.http.HttpHost;

/**
 * Calls the endpoints of pushes. A call waits for the name service and the endpoint, without any
 * lock.
 */
@ApplicationScoped
class PushClient {
  private static final String HOSTS = "restante.push.allowed-hosts";
  private static final MetricDefinition CALLS =
      new MetricDefinition("restante_push_calls_total", "Calls of pushes on this node");

  @Inject private SettingsReader settings;
  @Inject private MeterFactory meters;
  @Inject private Ticker ticker;
  @Inject private Clock clock;
  @Resource private ManagedThreadFactory threadFactory;

  private WebhookGuard guard;
  private ScheduledThreadPoolExecutor alarms;
  private CheckedAddressClient http;
  private volatile DeliveryJson json;
  private volatile boolean closed;

  private record Allowed(AllowedHosts hosts) {
    @Override
    public String toString() {
      return "pushes to " + hosts;
    }
  }

  /**
   * Has a thread of its own for the time limits, because managed ones rest while the server is
   * suspended.
   */
  @PostConstruct
  void create() {
    LiveConfig<Allowed> allowed =
        new LiveConfig<>(() -> new Allowed(AllowedHosts.read(settings, HOSTS)), ticker::nanos);
    guard = new WebhookGuard(() -> allowed.get().hosts(), InetAddress::getAllByName);
    alarms =
        new ScheduledThreadPoolExecutor(
            1,
            NamedThreads.of(threadFactory, "push-timer"),
            new ThreadPoolExecutor.DiscardPolicy());
    alarms.setRemoveOnCancelPolicy(true);
    http =
        new CheckedAddressClient(
            this::setAlarm, clock, Duration.ofSeconds(PushRequest.MAX_TIMEOUT_SECONDS));
    Stream.of(CallResult.Outcome.values()).forEach(this::calls);
  }

  /** Tests replace this method, so that they need not wait for the time limit of a call. */
  Future<?> setAlarm(Runnable task, Duration delay) {
    return alarms.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  void open(DeliveryJson format) {
    json = format;
  }

  /** Ends the calls that run. Their messages are released. */
  void close() {
    closed = true;
    http.close();
    alarms.shutdownNow();
  }

  void requireAllowed(WebhookUrl url) {
    guard.requireAllowed(url, HOSTS);
  }

  /** Calls the endpoint once, unless the time for that is over. */
  CallResult call(PushCall call, Deadline deadline) {
    WebhookUrl url = call.target().url();
    CallResult result;
    try {
      List<HttpHost> addresses = url.at(guard.resolve(url));
      if (deadline.isOver()) {
        return CallResult.WITHDRAWN;
      }
      result =
          CallResult.of(http.post(addresses, () -> call.request(json, clock.instant()), deadline));
    } catch (WebhookRefusedException e) {
      result = CallResult.released(e.code(), null);
    }
    return closed && result.outcome() != CallResult.Outcome.ACKED ? CallResult.WITHDRAWN : result;
  }

  /** Counts a call in the metrics, unless it was withdrawn. */
  void count(CallResult result) {
    if (!result.equals(CallResult.WITHDRAWN)) {
      calls(result.outcome()).increment();
    }
  }

  private Counter calls(CallResult.Outcome outcome) {
    return meters.counter(CALLS, "outcome", outcome.name());
  }
}
