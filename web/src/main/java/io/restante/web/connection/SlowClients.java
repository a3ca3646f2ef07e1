package io.restante.web.connection;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.HeapShare;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.AttachmentKey;
import io.undertow.util.Methods;
import jakarta.servlet.ServletContext;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * The extension that puts the handlers of this package in front of the application. Undertow finds
 * it in {@code META-INF/services}.
 */
public final class SlowClients implements ServletExtension {

  /**
   * The limit of a request with one message, unless its target allows large messages. A larger send
   * or batch waits for the memory for large messages.
   */
  public static final int USUAL_SEND = 2 << 20;

  private static final Logger LOG = Logger.getLogger(SlowClients.class);
  private static final AttachmentKey<ClientMemory> MEMORY =
      AttachmentKey.create(ClientMemory.class);

  @Override
  public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
    ClientMemory memory = new ClientMemory(HeapShare.HTTP.bytes());
    // A later wrapper runs before an earlier one. So a request has arrived before it takes a turn.
    deployment.addInitialHandlerChainWrapper(ConnectingReceivers::new);
    deployment.addOuterHandlerChainWrapper(
        next ->
            exchange -> {
              ConnectingReceivers.endTurn(exchange);
              next.handleRequest(exchange);
            });
    deployment.addInitialHandlerChainWrapper(
        next ->
            new LargeRequests(
                new ArrivingRequests(
                    exchange -> {
                      exchange.putAttachment(MEMORY, memory);
                      DepartingResponse.prepare(exchange, memory);
                      next.handleRequest(exchange);
                    },
                    memory)));
    deployment.addInitialHandlerChainWrapper(
        next ->
            exchange -> {
              Http2Pings.during(exchange);
              next.handleRequest(exchange);
            });
  }

  /**
   * Returns a way to wait until the connection has accepted all bytes that were written to the
   * current response. Writes never wait, so an endless response must wait for this. Continue on
   * another thread: the stage completes on the thread of the connection.
   */
  public static Supplier<CompletionStage<Void>> whenSent() {
    HttpServerExchange exchange = ServletRequestContext.requireCurrent().getExchange();
    return () -> DepartingResponse.sent(exchange);
  }

  /**
   * Completes when the current request is answered, and the connection has accepted the response or
   * is closed.
   */
  public static CompletionStage<Void> whenAnswered() {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    ServletRequestContext.requireCurrent()
        .getExchange()
        .addExchangeCompleteListener(
            (exchange, next) -> {
              DepartingResponse.sent(exchange).thenRun(() -> answered.complete(null));
              next.proceed();
            });
    return answered;
  }

  /**
   * Requires that the body of the current request was not discarded while it arrived.
   *
   * @throws RestanteException PAYLOAD_TOO_LARGE or OVERLOADED if it was discarded
   */
  public static void requireBody() {
    ErrorCode reason =
        ServletRequestContext.requireCurrent()
            .getExchange()
            .getAttachment(ArrivingRequests.DISCARDED);
    if (reason == ErrorCode.PAYLOAD_TOO_LARGE) {
      throw new RestanteException(reason, "No path accepts a request body of this size.");
    }
    if (reason != null) {
      throw overloaded();
    }
  }

  /**
   * Closes the body of the current request if it is a GET, whose body no route reads. Otherwise
   * Undertow closes it after the response, with a buffer of its pool. If the client has
   * disconnected, a stopping server does not wait for this, closes the pool, and logs an error for
   * each such request.
   */
  public static void closeBodyOfGet() {
    ServletRequestContext current = ServletRequestContext.requireCurrent();
    HttpServerExchange exchange = current.getExchange();
    if (exchange.getRequestMethod().equals(Methods.GET) && exchange.isRequestComplete()) {
      try {
        current.getOriginalRequest().closeAndDrainRequest();
      } catch (IOException clientIsGone) {
        LOG.debug("The body of a request could not be closed.", clientIsGone);
      }
    }
  }

  /**
   * Returns a way to count bytes that the current request holds until it is answered. It throws
   * OVERLOADED if the memory for clients is used up.
   *
   * @param answered runs when the request is answered
   */
  public static IntConsumer reserveUntilAnswered(Runnable answered) {
    HttpServerExchange exchange = ServletRequestContext.requireCurrent().getExchange();
    ClientMemory.Account memory = exchange.getAttachment(MEMORY).requests();
    AtomicLong reserved = new AtomicLong();
    exchange.addExchangeCompleteListener(
        (same, next) -> {
          memory.count(-reserved.getAndSet(Long.MIN_VALUE));
          answered.run();
          next.proceed();
        });
    return bytes -> {
      // A negative number says that the connection has ended, and nothing would free the bytes.
      if (reserved.addAndGet(bytes) >= 0) {
        memory.count(bytes);
      }
      if (memory.isExhausted()) {
        throw overloaded();
      }
    };
  }

  private static RestanteException overloaded() {
    return new RestanteException(
        ErrorCode.OVERLOADED,
        "This node is receiving too much data at once. Send the request again later.");
  }
}
