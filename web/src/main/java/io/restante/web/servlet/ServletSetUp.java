package io.restante.web.servlet;

import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.util.ImmediateInstanceFactory;
import jakarta.servlet.ServletContext;
import org.jboss.resteasy.plugins.server.servlet.HttpServlet30Dispatcher;

/**
 * The extension that puts {@link RestServlet} in the place of RESTEasy's servlet, in this
 * application only. Undertow finds it in {@code META-INF/services}.
 */
public final class ServletSetUp implements ServletExtension {
  @Override
  public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
    deployment.getServlets().values().stream()
        .filter(servlet -> servlet.getServletClass() == HttpServlet30Dispatcher.class)
        .forEach(
            servlet ->
                servlet.setInstanceFactory(new ImmediateInstanceFactory<>(new RestServlet())));
  }
}
