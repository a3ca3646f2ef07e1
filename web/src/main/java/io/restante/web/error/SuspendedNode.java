package io.restante.web.error;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.web.json.Json;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.api.ListenerInfo;
import io.undertow.servlet.util.ImmediateInstanceFactory;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import jakarta.servlet.ServletContext;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * The problem document for requests that arrive while the server is suspended or stops. The server
 * refuses them before any servlet sees them, with the status 503 and no body.
 */
public final class SuspendedNode implements ServletExtension {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

  private final byte[] problem =
      Json.write(
          Problem.of(
              new RestanteException(
                  ErrorCode.UNAVAILABLE,
                  "This node is suspended or stopping. Send the request again.",
                  RETRY_AFTER),
              null));

  @Override
  public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
    StoppingServer stopping = new StoppingServer(deployment.getContextPath(), this::refuse);
    deployment.addListener(
        new ListenerInfo(StoppingServer.class, new ImmediateInstanceFactory<>(stopping)));
    deployment.addInitialHandlerChainWrapper(
        next ->
            exchange -> {
              stopping.learnFrom(exchange);
              exchange.addDefaultResponseListener(this::answer);
              next.handleRequest(exchange);
            });
  }

  /** Adds the problem document to a refused request. Returns false for other responses. */
  private boolean answer(HttpServerExchange exchange) {
    if (exchange.isResponseStarted()
        || exchange.getStatusCode() != StatusCodes.SERVICE_UNAVAILABLE) {
      return false;
    }
    refuse(exchange);
    return true;
  }

  private void refuse(HttpServerExchange exchange) {
    exchange
        .setStatusCode(StatusCodes.SERVICE_UNAVAILABLE)
        .getResponseHeaders()
        .put(Headers.CONTENT_TYPE, Problem.MEDIA_TYPE)
        .put(Headers.RETRY_AFTER, RETRY_AFTER.toSeconds());
    // Behind a balancer of connections, such as a Service, the next request reaches another node.
    exchange.setPersistent(false);
    exchange.getResponseSender().send(ByteBuffer.wrap(problem));
  }
}
