package io.restante.web.connection;

import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.platform.config.HeapShare;
import io.restante.queue.QueuePolicy;
import io.undertow.server.Connectors;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.SameThreadExecutor;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.xnio.XnioExecutor;

/**
 * The handler that lets large sends arrive a few at a time. The others wait, and their clients wait
 * in their sockets. If all arrived at once, {@link ClientMemory} would refuse most of them.
 *
 * <p>No token is checked yet, so a client must not be able to stop others here. A turn ends after
 * ten seconds, and a request that gets none continues without one.
 */
final class LargeRequests implements HttpHandler {
  private static final Duration TURN = Duration.ofSeconds(10);
  private static final Pattern SEND =
      Pattern.compile(
          "/v1/domains/[^/]+/(((queues|topics)/[^/]+/)?(messages|events)|envelopes|commands)");

  private final ByteSemaphore turns = LargeMessageMemory.newSemaphore(HeapShare.LARGE_INCOMING);
  private final HttpHandler next;

  LargeRequests(HttpHandler next) {
    this.next = next;
  }

  @Override
  public void handleRequest(HttpServerExchange exchange) throws Exception {
    // The limit of the listener is for other applications. This is the first handler of Restante.
    if (exchange.getMaxEntitySize() > 0 && exchange.isRequestChannelAvailable()) {
      exchange.setMaxEntitySize(0);
    }
    if (isLargeSend(exchange)) {
      exchange.dispatch(SameThreadExecutor.INSTANCE, () -> awaitTurn(exchange));
    } else {
      next.handleRequest(exchange);
    }
  }

  private static boolean isLargeSend(HttpServerExchange exchange) {
    return exchange.getRequestContentLength() > SlowClients.USUAL_SEND
        && ArrivingRequests.mayHaveBody(exchange)
        && SEND.matcher(exchange.getRelativePath()).matches();
  }

  private void awaitTurn(HttpServerExchange exchange) {
    ByteSemaphore.Share turn =
        turns.ask(Math.min(exchange.getRequestContentLength(), QueuePolicy.LARGEST_PAYLOAD_LIMIT));
    turn.granted()
        .whenCompleteAsync((granted, refused) -> begin(exchange, turn), exchange.getIoThread());
  }

  private void begin(HttpServerExchange exchange, ByteSemaphore.Share turn) {
    if (exchange.isComplete() || !exchange.getConnection().isOpen()) {
      turn.release();
      exchange.endExchange();
      return;
    }
    XnioExecutor.Key end =
        exchange.getIoThread().executeAfter(turn::release, TURN.toMillis(), TimeUnit.MILLISECONDS);
    exchange.addExchangeCompleteListener(
        (same, nextListener) -> {
          end.remove();
          turn.release();
          nextListener.proceed();
        });
    Connectors.executeRootHandler(next, exchange);
  }
}
