package io.restante.web.operator;

import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.util.Headers;
import io.undertow.util.Methods;
import io.undertow.util.StatusCodes;
import jakarta.servlet.ServletContext;
import java.util.List;

/** The extension that leads a browser from {@code /restante/} to the Restante console. */
public final class ConsoleRedirect implements ServletExtension {
  @Override
  public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
    deployment.addInitialHandlerChainWrapper(
        next ->
            exchange -> {
              boolean reads =
                  List.of(Methods.GET, Methods.HEAD).contains(exchange.getRequestMethod());
              String path = exchange.getRelativePath();
              if (reads && (path.isEmpty() || path.equals("/"))) {
                // The address is relative, so that a proxy may use another path.
                exchange
                    .setStatusCode(StatusCodes.FOUND)
                    .getResponseHeaders()
                    .put(Headers.LOCATION, path.isEmpty() ? "restante/operator/" : "operator/");
                exchange.endExchange();
              } else {
                next.handleRequest(exchange);
              }
            });
  }
}
