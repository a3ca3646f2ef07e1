package io.restante.web.stream;

import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.StreamLimits;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.DedicatedExecutor;
import io.restante.web.connection.SlowClients;
import io.restante.web.request.Authentication;
import io.restante.web.request.RequestFacts;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * The open event streams. A stream holds no thread while it waits for events or for its client. It
 * asks for more events only after the client has accepted the previous ones. If that takes longer
 * than {@code restante.stream.write-timeout}, the stream ends.
 */
@ApplicationScoped
public class EventStreams {

  private static final Logger LOG = Logger.getLogger(EventStreams.class);

  @Inject private Authentication authentication;
  @Inject private StreamLimits limits;
  @Inject private ArrivalNotifier arrivals;

  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  private final Set<Stream> open = ConcurrentHashMap.newKeySet();

  /** The events of one stream. */
  public interface Source {
    /**
     * Waits for the next events or a heartbeat. The list may be empty. A failure ends the stream.
     */
    CompletionStage<List<OutboundSseEvent>> next();

    /** Returns the time to wait before the next call of {@link #next}. */
    default Duration pause() {
      return Duration.ZERO;
    }
  }

  /**
   * Starts a stream. It ends when the client disconnects, its token ends, or the source fails.
   *
   * @param opening checks the grant and returns the source
   * @throws RestanteException RESOURCE_EXHAUSTED if too many streams are open
   */
  public void begin(HttpServletRequest http, SseEventSink sink, Sse sse, Supplier<Source> opening) {
    if (HttpMethod.HEAD.equals(http.getMethod())) {
      throw new RestanteException(
          ErrorCode.NOT_ALLOWED, "An event stream does not support HEAD. Send GET.");
    }
    Stream stream = new Stream(opening.get(), sink, http);
    limits.enter(stream.principalId);
    open.add(stream);
    stream.send(List.of(sse.newEventBuilder().comment("restante").build()));
  }

  @PostConstruct
  void start() {
    arrivals.whileSuspended(this::stop);
  }

  /** Ends all streams. The clients reconnect, to this node or another one. */
  @PreDestroy
  void stop() {
    open.forEach(Stream::end);
  }

  private final class Stream {
    private final Source source;
    private final SseEventSink sink;
    private final AsyncContext request;
    private final String principalId;
    private final String authorization;
    private final Supplier<CompletionStage<Void>> sent = SlowClients.whenSent();

    Stream(Source source, SseEventSink sink, HttpServletRequest http) {
      this.source = source;
      this.sink = sink;
      this.request = http.getAsyncContext();
      this.principalId = RequestFacts.of(http).caller().principalId();
      this.authorization = http.getHeader(HttpHeaders.AUTHORIZATION);
    }

    void send(List<OutboundSseEvent> events) {
      CompletableFuture<?> written = CompletableFuture.completedFuture(null);
      for (OutboundSseEvent event : events) {
        written = written.thenCompose(previous -> sink.send(event));
      }
      endIfFails(
          written
              .thenCompose(last -> sent.get())
              .orTimeout(limits.config().writeTimeout().toMillis(), TimeUnit.MILLISECONDS)
              .thenRunAsync(this::await, afterPause()));
    }

    private Executor afterPause() {
      long millis = source.pause().toMillis();
      return millis == 0
          ? executor
          : CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, executor);
    }

    /** Sends on the thread that has read the events, so that pages do not queue up in memory. */
    private void await() {
      endIfFails(
          source
              .next()
              .thenAccept(
                  events -> {
                    if (open.contains(this)) {
                      authentication.caller(authorization);
                      send(events);
                    }
                  }));
    }

    private void endIfFails(CompletionStage<Void> step) {
      step.exceptionally(
          failure -> {
            end();
            return null;
          });
    }

    /**
     * Ends the response, and does not wait. The caller may be the thread that stops the node, that
     * of a connection, or that of all time-outs in the JVM.
     *
     * <p>{@link SseEventSink#close} is no option: RESTEasy 6.2 waits there without a limit for a
     * flush, which never ends if the connection was closed before it became writable.
     */
    private void end() {
      if (open.remove(this)) {
        limits.leave(principalId);
        try {
          request.complete();
        } catch (RuntimeException failure) {
          LOG.debug("The request of a stream has ended already.", failure);
        }
      }
    }
  }
}
