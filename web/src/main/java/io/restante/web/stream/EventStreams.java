package io.restante.web.stream;

import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.StreamClient;
import io.restante.engine.notification.StreamEnd;
import io.restante.engine.notification.StreamLimits;
import io.restante.engine.notification.StreamMetrics;
import io.restante.engine.notification.WaitingClient;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.DedicatedExecutor;
import io.restante.web.connection.SlowClients;
import io.restante.web.request.Authentication;
import io.restante.web.request.ClientPresence;
import io.restante.web.request.RequestFacts;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.nio.channels.ClosedChannelException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * The open event streams. A stream holds no thread while it waits for events or for its client. It
 * asks for more events only after the client has accepted the previous ones. If that takes longer
 * than {@code restante.stream.write-timeout}, the stream ends.
 *
 * <p>One thread writes the heartbeats of all streams. A heartbeat does not end the stream's wait.
 */
@ApplicationScoped
public class EventStreams {

  private static final Logger LOG = Logger.getLogger(EventStreams.class);

  private static final Duration HEARTBEAT_RESOLUTION = Duration.ofMillis(500);
  private static final Duration LAST_EVENT_TIMEOUT = Duration.ofSeconds(1);

  /** Otherwise each stream would hold 16 KiB of Undertow's pool. Larger events pass the buffer. */
  private static final int BUFFER_BYTES = 256;

  @Inject private Clock clock;
  @Inject private Authentication authentication;
  @Inject private StreamLimits limits;
  @Inject private ArrivalNotifier arrivals;

  @Inject @DedicatedExecutor private ManagedExecutorService executor;
  @Resource private ManagedThreadFactory threadFactory;

  private final OpenStreams<Stream> open = new OpenStreams<>(System::nanoTime);
  private StreamMetrics metrics;
  private ScheduledExecutorService heartbeats;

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
  public record Page(List<OutboundSseEvent> events, Heartbeat heartbeat, Duration pause) {}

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
      List<OutboundSseEvent> first,
      boolean replaces,
      boolean reportsEnd) {
    public Subscription(Record address, Source source) {
      this(address, source, List.of(), false, false);
    }
  }

  /**
   * Starts a stream. It ends when the client disconnects, its token ends, or the source fails.
   *
   * @param opening checks the grant
   * @throws RestanteException RESOURCE_EXHAUSTED if too many streams are open
   */
  public void begin(
      HttpServletRequest http, SseEventSink sink, Sse sse, Supplier<Subscription> opening) {
    if (HttpMethod.HEAD.equals(http.getMethod())) {
      throw new RestanteException(
          ErrorCode.NOT_ALLOWED, "An event stream does not support HEAD. Send GET.");
    }
    Subscription wanted = opening.get();
    Stream stream = new Stream(wanted, sink, sse, http);
    stream.readTokenExpiry();
    stream.request.getResponse().setBufferSize(BUFFER_BYTES);
    open.add(stream, wanted.replaces(), limits.config());
    metrics.opened();
    List<OutboundSseEvent> greeting = new ArrayList<>(wanted.first());
    greeting.add(0, sse.newEventBuilder().comment("restante").build());
    stream.send(new Page(greeting, Heartbeat.WITHOUT_ID, Duration.ZERO));
  }

  /** A managed executor would log an error for each run while the server is suspended. */
  @PostConstruct
  void start() {
    metrics = limits.metrics();
    arrivals.whileSuspended(this::endAll);
    heartbeats = Executors.newSingleThreadScheduledExecutor(threadFactory);
    long millis = HEARTBEAT_RESOLUTION.toMillis();
    var unused =
        heartbeats.scheduleWithFixedDelay(
            this::sendHeartbeats, millis, millis, TimeUnit.MILLISECONDS);
  }

  @PreDestroy
  void stop() {
    heartbeats.shutdown();
    endAll();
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
      for (Stream stream : open.all()) {
        if (nanos - stream.lastHeartbeat >= interval) {
          stream.sendHeartbeat(nanos);
        }
        if (now.getEpochSecond() > stream.tokenExpirySecond) {
          stream.client.endWait();
        }
      }
    } catch (RuntimeException failure) {
      // During an undeployment, other beans stop first. A task that throws would not run again.
      LOG.debug("No heartbeats were sent.", failure);
    }
  }

  private static StreamEnd causeOfFailedWrite(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof RejectedExecutionException) {
      return StreamEnd.STOPPING;
    }
    return cause instanceof TimeoutException ? StreamEnd.SLOW : StreamEnd.DISCONNECTED;
  }

  private final class Stream implements OpenStreams.Member {
    private final Source source;
    private final SseEventSink sink;
    private final AsyncContext request;
    private final Sse sse;
    private final OpenStreams.Key key;
    private final boolean reportsEnd;
    private final String requestId;
    private final String authorization;
    private final Supplier<CompletionStage<Void>> sent = SlowClients.whenSent();
    private final StreamClient client = new StreamClient(this::authenticate);
    private final ClientPresence presence = ClientPresence.current();
    private final AtomicBoolean ended = new AtomicBoolean();
    private long lastHeartbeat = System.nanoTime();
    private volatile long tokenExpirySecond;

    /** Null while events are written, because the id of a heartbeat must follow their ids. */
    private Heartbeat heartbeat;

    /** The response ends only after a probe, which could otherwise read the next request. */
    private volatile CompletableFuture<Void> probe = CompletableFuture.completedFuture(null);

    Stream(Subscription wanted, SseEventSink sink, Sse sse, HttpServletRequest http) {
      RequestFacts facts = RequestFacts.of(http);
      this.source = wanted.source();
      this.reportsEnd = wanted.reportsEnd();
      this.sse = sse;
      this.sink = sink;
      this.request = http.getAsyncContext();
      this.key = new OpenStreams.Key(facts.caller().principalId(), wanted.address());
      this.requestId = facts.requestId();
      this.authorization = http.getHeader(HttpHeaders.AUTHORIZATION);
    }

    @Override
    public OpenStreams.Key key() {
      return key;
    }

    @Override
    public boolean isDisconnected() {
      synchronized (presence) {
        probe = new CompletableFuture<>();
        boolean isGone = !ended.get() && !presence.isThere();
        probe.complete(null);
        return isGone;
      }
    }

    private void authenticate() {
      authentication.caller(authorization);
    }

    void readTokenExpiry() {
      tokenExpirySecond = authentication.expiry(authorization).orElse(Instant.MAX).getEpochSecond();
    }

    void send(Page page) {
      Heartbeat next = page.heartbeat();
      setHeartbeat(page.events().isEmpty() ? next : null);
      endIfFails(write(page.events()).thenRunAsync(() -> await(next), after(page.pause())));
    }

    synchronized void sendHeartbeat(long nanos) {
      if (heartbeat != null) {
        lastHeartbeat = nanos;
        endIfFails(write(List.of(heartbeat)));
      }
    }

    private synchronized void setHeartbeat(Heartbeat next) {
      heartbeat = next;
    }

    /** Does not block. Completes when the connection has accepted the events. */
    private CompletionStage<Void> write(List<OutboundSseEvent> events) {
      CompletableFuture<?> written = CompletableFuture.completedFuture(null);
      for (OutboundSseEvent event : events) {
        written = written.thenCompose(previous -> writeUnlessEnded(event));
      }
      return written
          .thenCompose(last -> sent.get())
          .orTimeout(limits.config().writeTimeout().toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletionStage<?> writeUnlessEnded(OutboundSseEvent event) {
      return ended.get()
          ? CompletableFuture.failedStage(new ClosedChannelException())
          : sink.send(event);
    }

    private Executor after(Duration pause) {
      return pause.isZero()
          ? executor
          : CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, executor);
    }

    /** Sends on the thread that has read the events, so that pages do not queue up in memory. */
    private void await(Heartbeat next) {
      setHeartbeat(next);
      CompletableFuture.completedStage(client)
          .thenCompose(source::next)
          .thenAccept(
              page -> {
                if (client.isThere()) {
                  authenticate();
                  readTokenExpiry();
                  send(page);
                }
              })
          .exceptionally(
              failure -> {
                endWith(EndView.ofFailedRead(failure, requestId));
                return null;
              });
    }

    private void endIfFails(CompletionStage<Void> write) {
      write.exceptionally(
          failure -> {
            end(causeOfFailedWrite(failure));
            return null;
          });
    }

    @Override
    public void end(StreamEnd cause) {
      endWith(new EndView(cause, null));
    }

    /**
     * Ends the response, and does not wait. The caller may be the thread that stops the node, that
     * of a connection, or that of all time-outs in the JVM.
     *
     * <p>{@link SseEventSink#close} is no option: RESTEasy 6.2 waits there without a limit for a
     * flush, which never ends if the connection was closed before it became writable.
     */
    private void endWith(EndView last) {
      if (ended.compareAndSet(false, true)) {
        open.remove(this);
        metrics.ended(last.reason());
        client.disconnect();
        var unused =
            CompletableFuture.allOf(probe, report(last))
                .whenComplete((nothing, failure) -> completeRequest());
      }
    }

    private CompletableFuture<?> report(EndView last) {
      boolean isReported =
          switch (last.reason()) {
            case DISCONNECTED, SLOW -> false;
            case REPLACED -> true;
            default -> reportsEnd;
          };
      if (!isReported) {
        return CompletableFuture.completedFuture(null);
      }
      return CompletableFuture.completedFuture(last)
          .thenApply(view -> sse.newEventBuilder().name("end").data(EventData.of(view)).build())
          .thenCompose(event -> sink.send(event))
          .orTimeout(LAST_EVENT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void completeRequest() {
      try {
        request.complete();
      } catch (RuntimeException failure) {
        LOG.debug("The request of a stream has ended already.", failure);
      }
    }
  }
}
