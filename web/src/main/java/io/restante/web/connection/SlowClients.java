package io.restante.web.connection;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.handlers.ServletRequestContext;
import jakarta.servlet.ServletContext;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The extension that puts the handlers of this package in front of the application. Undertow finds
 * it in {@code META-INF/services}.
 */
public final class SlowClients implements ServletExtension {

  /** Slow clients can use an eighth of the heap. */
  private static final int SHARE = 8;

  @Override
  public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
    ClientMemory memory = new ClientMemory(Runtime.getRuntime().maxMemory() / SHARE);
    deployment.addInitialHandlerChainWrapper(
        next ->
            new ArrivingRequests(
                exchange -> {
                  DepartingResponse.prepare(exchange, memory);
                  next.handleRequest(exchange);
                },
                memory));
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
      throw new RestanteException(
          reason, "This node is receiving too much data at once. Send the request again later.");
    }
  }
}
