package io.restante.web.connection;

import io.restante.engine.body.ByteSemaphore;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.time.Deadline;
import io.undertow.server.Connectors;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.AttachmentKey;
import io.undertow.util.Methods;
import io.undertow.util.SameThreadExecutor;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * The handler that lets new event streams, long pulls and long reads reach the request threads a
 * few at a time. After a restart, all devices connect at once. Without this handler, each other
 * request would wait behind all of them, also the probe of the load balancer.
 *
 * <p>A turn ends when the request gets a thread, so no client can keep one. A request that has
 * waited too long is refused before its token is checked, which is cheap.
 */
public final class ConnectingReceivers implements HttpHandler {
  private static final int TURNS = 16;
  private static final int MAX_WAITING = 50_000;
  private static final Duration MAX_DELAY = Duration.ofSeconds(10);

  /** A refusal also needs a thread. So it waits for its turn, but not for longer than this. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Pattern STREAM =
      Pattern.compile("/v1/domains/[^/]+/(mailboxes/[^/]+/events|topics/[^/]+/stream)");
  private static final AttachmentKey<ByteSemaphore.Share> TURN =
      AttachmentKey.create(ByteSemaphore.Share.class);

  /** The delay for a request that has waited too long. */
  private static final AttachmentKey<Duration> RETRY_AFTER = AttachmentKey.create(Duration.class);

  private final ByteSemaphore turns = new ByteSemaphore(TURNS, MAX_WAITING, TIMEOUT);
  private final RetryDelays delays = new RetryDelays(System::nanoTime);
  private final HttpHandler next;

  ConnectingReceivers(HttpHandler next) {
    this.next = next;
  }

  /**
   * Requires that the current request has got its turn in time.
   *
   * @throws RestanteException OVERLOADED with a random delay, so that the retries spread out
   */
  public static void requireAdmitted() {
    Duration delay =
        ServletRequestContext.requireCurrent().getExchange().getAttachment(RETRY_AFTER);
    if (delay != null) {
      throw new RestanteException(
          ErrorCode.OVERLOADED,
          "Too many receivers are connecting to this node. Repeat the request later.",
          delay);
    }
  }

  /** Ends the turn of a request, if it has one. */
  static void endTurn(HttpServerExchange exchange) {
    ByteSemaphore.Share turn = exchange.getAttachment(TURN);
    if (turn != null) {
      turn.release();
    }
  }

  @Override
  public void handleRequest(HttpServerExchange exchange) throws Exception {
    if (exchange.getRequestMethod().equals(Methods.GET)
        && (exchange.getQueryString().contains("waitSeconds=")
            || STREAM.matcher(exchange.getRelativePath()).matches())) {
      exchange.dispatch(SameThreadExecutor.INSTANCE, () -> awaitTurn(exchange));
    } else {
      next.handleRequest(exchange);
    }
  }

  private void awaitTurn(HttpServerExchange exchange) {
    Deadline deadline = Deadline.in(MAX_DELAY);
    ByteSemaphore.Share turn = turns.ask(1);
    turn.granted()
        .whenCompleteAsync(
            (granted, refused) -> begin(exchange, turn, refused != null || deadline.isOver()),
            exchange.getIoThread());
  }

  private void begin(HttpServerExchange exchange, ByteSemaphore.Share turn, boolean isLate) {
    if (exchange.isComplete() || !exchange.getConnection().isOpen()) {
      turn.release();
      exchange.endExchange();
      return;
    }
    exchange.putAttachment(TURN, turn);
    if (isLate) {
      exchange.putAttachment(RETRY_AFTER, delays.next());
    }
    // Undertow answers some requests without a thread.
    exchange.addExchangeCompleteListener(
        (same, nextListener) -> {
          turn.release();
          nextListener.proceed();
        });
    Connectors.executeRootHandler(next, exchange);
  }
}
