package io.restante.web.error;

import io.restante.platform.config.ProcessState;
import io.undertow.server.AbstractServerConnection;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.CanonicalPathHandler;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/**
 * Refuses the requests of a server's last moment. WildFly removes its host before it closes its
 * connections, and then answers 404, which clients take as final. No configuration outlives the
 * host. So at the beginning of the stop, this class puts a handler in front of all hosts.
 */
final class StoppingServer implements ServletContextListener {
  private static final Logger LOG = Logger.getLogger(StoppingServer.class);
  private static final int MAX_HANDLERS = 20;

  private final String contextPath;
  private final HttpHandler refusal;
  private final AtomicBoolean hasSearched = new AtomicBoolean();
  private volatile Runnable endOfListening = () -> {};

  /**
   * @param refusal must load no class, because it also runs after the undeployment
   */
  StoppingServer(String contextPath, HttpHandler refusal) {
    this.contextPath = contextPath;
    this.refusal = refusal;
  }

  /** Finds the handlers of the server. Only a connection of HTTP/1 shows them. */
  void learnFrom(HttpServerExchange exchange) {
    if (!hasSearched.get()
        && exchange.getConnection() instanceof AbstractServerConnection connection
        && hasSearched.compareAndSet(false, true)) {
      try {
        CanonicalPathHandler front = findFront(connection.getRootHandler());
        HttpHandler hosts = front.getNext();
        String path = contextPath + "/";
        HttpHandler own = refusal;
        HttpHandler last =
            request ->
                (request.getRelativePath().startsWith(path) ? own : hosts).handleRequest(request);
        endOfListening = ProcessState.onStop(() -> front.setNext(last));
      } catch (ReflectiveOperationException | RuntimeException unknown) {
        LOG.warn("This server may answer 404 in the last moment of its stop.", unknown);
      }
    }
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    hasSearched.set(true);
    endOfListening.run();
  }

  private static CanonicalPathHandler findFront(HttpHandler root)
      throws ReflectiveOperationException {
    HttpHandler handler = root;
    for (int i = 0; i < MAX_HANDLERS && !(handler instanceof CanonicalPathHandler); i++) {
      handler = next(handler);
    }
    return (CanonicalPathHandler) handler;
  }

  private static HttpHandler next(HttpHandler handler) throws ReflectiveOperationException {
    for (Field field : handler.getClass().getDeclaredFields()) {
      field.setAccessible(true);
      if (field.get(handler) instanceof HttpHandler next) {
        return next;
      }
    }
    throw new NoSuchFieldException("the next handler of " + handler.getClass().getName());
  }
}
