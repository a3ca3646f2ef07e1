package io.restante.web.request;

import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.Methods;
import jakarta.servlet.ServletContext;
import jakarta.ws.rs.core.MediaType;
import java.util.regex.Pattern;

/**
 * The extension that changes the headers of every request and response. It runs before any other
 * part of the server, so that errors have these headers, too. No cache may store a response, and no
 * browser may guess its type. Cookies of requests are removed, because no route reads them and the
 * server logs malformed ones.
 */
public class ApiHeaders implements ServletExtension {
  private static final Pattern SPACED_DOTS = Pattern.compile("/%20(\\.\\.?)(?=/|$)");

  @Override
  public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
    deployment.addInitialHandlerChainWrapper(
        next ->
            exchange -> {
              exchange.getRequestHeaders().remove(Headers.COOKIE);
              takeSegmentsWhole(exchange);
              restoreDots(exchange);
              if (exchange.getRequestMethod().equals(Methods.GET)) {
                exchange.addResponseCommitListener(ApiHeaders::describeStream);
              }
              exchange
                  .getResponseHeaders()
                  .put(Headers.CACHE_CONTROL, "no-store")
                  .put(Headers.X_CONTENT_TYPE_OPTIONS, "nosniff");
              next.handleRequest(exchange);
            });
  }

  /** JAX-RS would drop a semicolon and the rest of its segment, and find another resource. */
  private static void takeSegmentsWhole(HttpServerExchange exchange) {
    String uri = exchange.getRequestURI();
    if (uri.indexOf(';') >= 0) {
      exchange.setRequestURI(uri.replace(";", "%3B"), exchange.isHostIncludedInRequestURI());
    }
  }

  /**
   * Browsers and proxies resolve the ids {@code .} and {@code ..} in a path, even if they are
   * encoded. So a client may put a space before them, which no id can have.
   */
  private static void restoreDots(HttpServerExchange exchange) {
    String uri = exchange.getRequestURI();
    if (uri.contains("/%20.")) {
      exchange.setRequestURI(
          SPACED_DOTS.matcher(uri).replaceAll(dots -> '/' + dots.group(1).replace(".", "%2E")),
          exchange.isHostIncludedInRequestURI());
    }
  }

  /**
   * Without these headers, Python reads a stream as Latin-1. nginx and proxies that compress would
   * hold its events back.
   */
  private static void describeStream(HttpServerExchange exchange) {
    HeaderMap headers = exchange.getResponseHeaders();
    String type = headers.getFirst(Headers.CONTENT_TYPE);
    if (type != null && type.startsWith(MediaType.SERVER_SENT_EVENTS)) {
      headers.put(Headers.CONTENT_TYPE, MediaType.SERVER_SENT_EVENTS + ";charset=utf-8");
      headers.put(Headers.CACHE_CONTROL, "no-store, no-transform");
      headers.put(HttpString.tryFromString("X-Accel-Buffering"), "no");
    }
  }
}
