package io.restante.amqp.socket;

import io.restante.access.ratelimit.ClientAddresses;
import io.restante.access.service.TokenAuthenticator;
import io.restante.amqp.connection.AmqpNode;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import io.undertow.websockets.WebSocketConnectionCallback;
import io.undertow.websockets.WebSocketProtocolHandshakeHandler;
import io.undertow.websockets.core.WebSocketChannel;
import io.undertow.websockets.core.protocol.Handshake;
import io.undertow.websockets.core.protocol.version13.Hybi13Handshake;
import jakarta.servlet.ServletContext;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.xnio.IoUtils;
import org.xnio.Options;

/**
 * The extension that serves AMQP at the path {@code /amqp}. Undertow finds it in {@code
 * META-INF/services} of the module web. All other requests pass.
 */
public final class AmqpWebSocket implements ServletExtension {
  /** The attribute of the servlet context that has the {@link Endpoint}, if WebSocket is on. */
  static final String ENDPOINT = Endpoint.class.getName();

  /** The second is the name in a draft of the binding, which some clients still send. */
  private static final Set<String> PROTOCOLS = Set.of("amqp", "AMQPWSB10");

  /** The beans, which are created after this extension. */
  record Endpoint(AmqpNode node, ClientAddresses addresses) {}

  @Override
  public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
    deployment.addInitialHandlerChainWrapper(
        next ->
            exchange -> {
              String path = exchange.getRelativePath();
              if ((path.equals("/amqp") || path.equals("/amqp/"))
                  && context.getAttribute(ENDPOINT) instanceof Endpoint endpoint) {
                handle(exchange, endpoint);
              } else {
                next.handleRequest(exchange);
              }
            });
  }

  private static void handle(HttpServerExchange exchange, Endpoint endpoint) throws Exception {
    if (!endpoint.node().isServing()) {
      exchange.getResponseHeaders().put(Headers.RETRY_AFTER, 5);
      refuse(
          exchange,
          StatusCodes.SERVICE_UNAVAILABLE,
          "This node is starting, suspended or stopping.");
      return;
    }
    String address = address(exchange, endpoint.addresses());
    Optional<String> token =
        TokenAuthenticator.bearer(exchange.getRequestHeaders().getFirst(Headers.AUTHORIZATION));
    WebSocketConnectionCallback onUpgrade =
        (request, channel) -> accept(channel, endpoint.node(), address, token);
    new WebSocketProtocolHandshakeHandler(
            List.<Handshake>of(new Hybi13Handshake(PROTOCOLS, false)),
            onUpgrade,
            other ->
                refuse(
                    other,
                    StatusCodes.BAD_REQUEST,
                    "This path is for AMQP 1.0 over WebSocket, with the sub-protocol amqp."))
        .handleRequest(exchange);
  }

  private static void accept(
      WebSocketChannel channel, AmqpNode node, String address, Optional<String> token) {
    try {
      // The timeouts of the listener would undercut restante.amqp.idle, which the node enforces.
      channel.setOption(Options.READ_TIMEOUT, 0);
      channel.setOption(Options.WRITE_TIMEOUT, 0);
    } catch (IOException lost) {
      IoUtils.safeClose(channel);
      return;
    }
    WebSocketTransport wire = new WebSocketTransport(channel);
    node.accept(wire, address, token)
        .ifPresentOrElse(wire::serve, () -> IoUtils.safeClose(channel));
  }

  private static String address(HttpServerExchange exchange, ClientAddresses addresses) {
    return addresses.of(
        exchange.getSourceAddress(),
        name ->
            Objects.<List<String>>requireNonNullElse(
                exchange.getRequestHeaders().get(name), List.of()));
  }

  private static void refuse(HttpServerExchange exchange, int status, String text) {
    exchange.setStatusCode(status).getResponseHeaders().put(Headers.CONTENT_TYPE, "text/plain");
    exchange.getResponseSender().send(text + "\n");
  }
}
