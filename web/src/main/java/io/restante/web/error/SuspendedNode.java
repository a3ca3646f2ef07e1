package io.restante.web.error;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.web.json.Json;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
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

  @Override
  public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
    deployment.addInitialHandlerChainWrapper(
        next ->
            exchange -> {
              exchange.addDefaultResponseListener(SuspendedNode::answer);
              next.handleRequest(exchange);
            });
  }

  /** Adds the problem document to a refused request. Returns false for other responses. */
  private static boolean answer(HttpServerExchange exchange) {
    if (exchange.isResponseStarted()
        || exchange.getStatusCode() != StatusCodes.SERVICE_UNAVAILABLE) {
      return false;
    }
    Problem problem =
        Problem.of(
            new RestanteException(
                ErrorCode.UNAVAILABLE,
                "This node is suspended or stopping. Send the request again.",
                RETRY_AFTER),
            null);
    exchange
        .getResponseHeaders()
        .put(Headers.CONTENT_TYPE, Problem.MEDIA_TYPE)
        .put(Headers.RETRY_AFTER, problem.retryAfterSeconds().toString());
    // Behind a balancer of connections, such as a Service, the next request reaches another node.
    exchange.setPersistent(false);
    exchange.getResponseSender().send(ByteBuffer.wrap(Json.write(problem)));
    return true;
  }
}
