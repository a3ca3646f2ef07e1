package io.restante.web.observation;

import io.undertow.server.HttpHandler;
import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/**
 * The extension that shows each request to the {@link RequestObserver}. It is the last one in
 * {@code META-INF/services}, so its handler is the first.
 */
public final class ObservedRequests implements ServletExtension {
  private static final String OBSERVER = RequestObserver.class.getName();

  /** Passes the bean to the extension, which is created before there are beans. */
  @WebListener
  public static class Start implements ServletContextListener {
    @Inject private RequestObserver observer;

    @Override
    public void contextInitialized(ServletContextEvent event) {
      event.getServletContext().setAttribute(OBSERVER, observer.handler());
    }
  }

  @Override
  public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
    deployment.addInitialHandlerChainWrapper(
        next ->
            exchange -> {
              ((HttpHandler) context.getAttribute(OBSERVER)).handleRequest(exchange);
              next.handleRequest(exchange);
            });
  }
}
