package io.restante.web.stream;

import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.StreamEnd;
import io.restante.engine.notification.StreamLimits;
import io.restante.engine.notification.WaitingClient;
import io.restante.error.RestanteException;
import io.restante.platform.config.DedicatedExecutor;
import io.restante.platform.config.ProcessState;
import io.restante.platform.job.NamedThreads;
import io.restante.platform.time.ForExpiry;
import io.restante.web.connection.RunningRequests;
import io.restante.web.request.Authentication;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.NotAllowedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jboss.resteasy.spi.AsyncOutputStream;
import org.jboss.resteasy.spi.HttpResponse;
import org.jboss.resteasy.spi.ResteasyProviderFactory;

/**
 * Starts event streams, and ends them when the node stops. One thread writes the heartbeats of all
 * streams. A heartbeat does not end the stream's wait.
 */
@ApplicationScoped
public class EventStreams {

  private static final Logger LOG = Logger.getLogger(EventStreams.class);

  private static final Duration HEARTBEAT_RESOLUTION = Duration.ofMillis(500);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  @Inject @ForExpiry private Clock clock;
  @Inject private Authentication authentication;
  @Inject private StreamLimits limits;
  @Inject private ArrivalNotifier arrivals;

  @Inject @DedicatedExecutor private ManagedExecutorService executor;
  @Resource private ManagedThreadFactory threadFactory;

  private final OpenStreams<EventStream> open = new OpenStreams<>(System::nanoTime);
  private final RunningRequests requests = new RunningRequests();
  private EventStream.Services services;
  private ScheduledExecutorService heartbeats;
  private Runnable endOfListening;

  /** The events of one stream. */
  public interface Source {
    /** Waits for the next page, which may take hours. A failure ends the stream. */
    CompletionStage<Page> next(WaitingClient client);
  }

  /**
   * The next events of a stream, if any.
   *
   * @param heartbeat is repeated after the events, until the next page
   * @param pause the time before the source is asked for the next page
   */
  public record Page(List<ServerSentEvent> events, ServerSentEvent heartbeat, Duration pause) {}

  /**
   * The stream that a client asks for.
   *
   * @param address of the mailbox or the topic
   * @param first the events before those of the source
   * @param replaces whether the older streams of the principal for this address end
   * @param reportsEnd whether the client knows the event {@code end}. A replaced stream always gets
   *     this event
   */
  public record Subscription(
      Record address,
      Source source,
      List<ServerSentEvent> first,
      boolean replaces,
      boolean reportsEnd) {
    public Subscription(Record address, Source source) {
      this(address, source, List.of(), false, false);
    }
  }

  /**
   * Starts a stream, as the response to a suspended request. It ends when the client disconnects,
   * its token ends, or the source fails.
   *
   * <p>RESTEasy's {@code SseEventSink} is no option. It begins with empty lines, and its {@code
   * close} waits without a limit if the connection was closed before it became writable.
   *
   * @param opening checks the grant
   * @throws RestanteException RESOURCE_EXHAUSTED if too many streams are open
   */
  public void begin(HttpServletRequest http, Supplier<Subscription> opening) {
    if (HttpMethod.HEAD.equals(http.getMethod())) {
      throw new NotAllowedException(HttpMethod.GET, new String[] {HttpMethod.OPTIONS});
    }
    Subscription wanted = opening.get();
    requests.addCurrent();
    new EventStream(services, wanted, http, bodyOfResponse()).start(wanted);
  }

  private static AsyncOutputStream bodyOfResponse() {
    try {
      return ResteasyProviderFactory.getInstance()
          .getContextData(HttpResponse.class)
          .getAsyncOutputStream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A managed executor would log an error for each run while the server is suspended. */
  @PostConstruct
  void start() {
    services = new EventStream.Services(authentication, limits, limits.metrics(), executor, open);
    arrivals.whileSuspended(this::endAll);
    endOfListening = ProcessState.onStop(this::endBeforeStop);
    heartbeats =
        Executors.newSingleThreadScheduledExecutor(NamedThreads.of(threadFactory, "heartbeats"));
    long millis = HEARTBEAT_RESOLUTION.toMillis();
    var unused =
        heartbeats.scheduleWithFixedDelay(
            this::sendHeartbeats, millis, millis, TimeUnit.MILLISECONDS);
  }

  @PreDestroy
  void stop() {
    endOfListening.run();
    heartbeats.shutdown();
    endAll();
  }

  /**
   * Holds the stop of the server back until the streams have ended. Without a drain, it would stop
   * the threads of the connections first, and log an error for each heartbeat and each late end.
   */
  private void endBeforeStop() {
    endAll();
    requests.awaitEnd(STOP_TIMEOUT);
  }

  /** Ends all streams. The clients reconnect, to this node or another one. */
  private void endAll() {
    open.all().forEach(stream -> stream.end(StreamEnd.STOPPING));
  }

  private void sendHeartbeats() {
    try {
      long nanos = System.nanoTime();
      long interval =
          limits.config().heartbeat().minus(HEARTBEAT_RESOLUTION.dividedBy(2)).toNanos();
      Instant now = clock.instant();
      for (EventStream stream : open.all()) {
        stream.sendHeartbeatIfDue(nanos, interval);
        stream.endWaitIfTokenExpired(now);
      }
    } catch (RuntimeException failure) {
      // During an undeployment, other beans stop first. A task that throws would not run again.
      LOG.debug("No heartbeats were sent.", failure);
    }
  }
}
