package io.restante.web.stream;

import io.restante.engine.notification.StreamClient;
import io.restante.engine.notification.StreamConfig;
import io.restante.engine.notification.StreamEnd;
import io.restante.engine.notification.StreamLimits;
import io.restante.engine.notification.StreamMetrics;
import io.restante.error.RestanteException;
import io.restante.web.connection.SlowClients;
import io.restante.web.request.Authentication;
import io.restante.web.request.ClientPresence;
import io.restante.web.request.RequestFacts;
import io.restante.web.stream.EventStreams.Page;
import io.restante.web.stream.EventStreams.Source;
import io.restante.web.stream.EventStreams.Subscription;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jboss.resteasy.spi.AsyncOutputStream;

/**
 * One event stream. It holds no thread while it waits for events or for its client. It asks for
 * more events only after the client has accepted the previous ones. If that takes longer than
 * {@code restante.stream.write-timeout}, the stream ends.
 *
 * <p>No page waits here: the response takes all bytes at once, and {@link SlowClients} limits the
 * unsent bytes of the whole node.
 */
final class EventStream implements OpenStreams.Member {
  private static final Logger LOG = Logger.getLogger("io.restante.web.stream.EventStreams");

  private static final Duration LAST_EVENT_TIMEOUT = Duration.ofSeconds(1);

  /** Otherwise each stream would hold 16 KiB of Undertow's pool. Larger events pass the buffer. */
  private static final int BUFFER_BYTES = 256;

  private final Services services;
  private final Source source;
  private final AsyncOutputStream body;
  private final AsyncContext request;
  private final OpenStreams.Key key;
  private final boolean reportsEnd;
  private final String requestId;
  private final String authorization;
  private final Supplier<CompletionStage<Void>> sent = SlowClients.whenSent();
  private final StreamClient client;
  private final ClientPresence presence = ClientPresence.current();
  private final AtomicBoolean ended = new AtomicBoolean();
  private long lastHeartbeat = System.nanoTime();
  private volatile long tokenExpirySecond;

  /** Null while events are written, because the id of a heartbeat must follow their ids. */
  private ServerSentEvent heartbeat;

  /** The response ends only after a probe, which could otherwise read the next request. */
  private volatile CompletableFuture<Void> probe = CompletableFuture.completedFuture(null);

  /** The objects that all streams share. */
  record Services(
      Authentication authentication,
      StreamLimits limits,
      StreamMetrics metrics,
      Executor executor,
      OpenStreams<EventStream> open) {}

  EventStream(
      Services services, Subscription wanted, HttpServletRequest http, AsyncOutputStream body) {
    RequestFacts facts = RequestFacts.of(http);
    this.services = services;
    this.source = wanted.source();
    this.reportsEnd = wanted.reportsEnd();
    this.body = body;
    this.request = http.getAsyncContext();
    this.key = new OpenStreams.Key(facts.caller().principalId(), wanted.address());
    this.requestId = facts.requestId();
    this.authorization = http.getHeader(HttpHeaders.AUTHORIZATION);
    this.client = new StreamClient(services.authentication().tokenCheck(http));
  }

  private void takePlace(boolean replaces) {
    StreamConfig limits = services.limits().config();
    try {
      services.open().add(this, replaces, limits);
    } catch (RestanteException full) {
      if (services.open().isAtLimit(key().principalId(), limits)) {
        services.metrics().refusedByPrincipal();
      } else {
        services.limits().noteFullNode();
      }
      throw full;
    }
  }

  /** Takes a place within the limits, and begins the response. */
  void start(Subscription wanted) {
    readTokenExpiry();
    request.getResponse().setBufferSize(BUFFER_BYTES);
    SlowClients.closeBodyOfGet();
    takePlace(wanted.replaces());
    services.metrics().opened();
    request.getResponse().setContentType(MediaType.SERVER_SENT_EVENTS);
    endIfFails(
        write(Stream.concat(Stream.of(ServerSentEvent.GREETING), wanted.first().stream()).toList())
            .thenRunAsync(() -> await(ServerSentEvent.HEARTBEAT), services.executor()));
  }

  void sendHeartbeatIfDue(long nanos, long interval) {
    if (nanos - lastHeartbeat >= interval) {
      sendHeartbeat(nanos);
    }
  }

  void endWaitIfTokenExpired(Instant now) {
    if (now.getEpochSecond() > tokenExpirySecond) {
      client.endWait();
    }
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

  private void readTokenExpiry() {
    tokenExpirySecond =
        services.authentication().expiry(authorization).orElse(Instant.MAX).getEpochSecond();
  }

  private void send(Page page) {
    ServerSentEvent next = page.heartbeat();
    setHeartbeat(page.events().isEmpty() ? next : null);
    endIfFails(write(page.events()).thenRunAsync(() -> await(next), after(page.pause())));
  }

  private synchronized void sendHeartbeat(long nanos) {
    if (heartbeat != null) {
      lastHeartbeat = nanos;
      endIfFails(write(List.of(heartbeat)));
    }
  }

  private synchronized void setHeartbeat(ServerSentEvent next) {
    heartbeat = next;
  }

  /** Does not block. Completes when the connection has accepted the events. */
  private CompletionStage<Void> write(List<ServerSentEvent> events) {
    CompletableFuture<?> written = CompletableFuture.completedFuture(null);
    for (ServerSentEvent event : events) {
      written = written.thenCompose(previous -> unlessEnded(() -> writeAndFlush(event)));
    }
    return written
        .thenCompose(last -> sent.get())
        .orTimeout(services.limits().config().writeTimeout().toMillis(), TimeUnit.MILLISECONDS);
  }

  /** On a closed connection, RESTEasy would wait, and keep the page until the write timeout. */
  private CompletionStage<?> unlessEnded(Supplier<CompletionStage<?>> write) {
    return ended.get() || !presence.isOpen()
        ? CompletableFuture.failedStage(new ClosedChannelException())
        : write.get();
  }

  private CompletionStage<?> writeAndFlush(ServerSentEvent event) {
    byte[] bytes = event.text().getBytes(StandardCharsets.UTF_8);
    synchronized (body) {
      return body.asyncWrite(bytes).thenCompose(written -> body.asyncFlush());
    }
  }

  private Executor after(Duration pause) {
    return pause.isZero()
        ? services.executor()
        : CompletableFuture.delayedExecutor(
            pause.toMillis(), TimeUnit.MILLISECONDS, services.executor());
  }

  /** Sends on the thread that has read the events, so that pages do not queue up in memory. */
  private void await(ServerSentEvent next) {
    if (!presence.isOpen()) {
      end(StreamEnd.DISCONNECTED);
      return;
    }
    setHeartbeat(next);
    CompletableFuture.completedStage(client)
        .thenCompose(source::next)
        .thenAccept(
            page -> {
              if (client.isThere()) {
                client.authenticate();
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
   * Ends the response, and does not wait. The caller may be the thread that stops the node, that of
   * a connection, or that of all time-outs in the JVM.
   */
  private void endWith(EndView last) {
    if (ended.compareAndSet(false, true)) {
      services.open().remove(this);
      services.metrics().ended(last.reason());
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
        .thenCompose(view -> writeAndFlush(ServerSentEvent.named("end", view)))
        .orTimeout(LAST_EVENT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void completeRequest() {
    try {
      request.complete();
    } catch (RuntimeException failure) {
      LOG.debug("The request of a stream has ended already.", failure);
    }
  }

  private static StreamEnd causeOfFailedWrite(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof RejectedExecutionException) {
      return StreamEnd.STOPPING;
    }
    return cause instanceof TimeoutException ? StreamEnd.SLOW : StreamEnd.DISCONNECTED;
  }
}
