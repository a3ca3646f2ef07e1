package io.restante.web.request;

import io.restante.platform.database.StartupGate;
import io.restante.web.connection.ConnectingReceivers;
import io.restante.web.route.HealthRoutes;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.ext.Provider;

/**
 * The filter that refuses requests before the application has started, and receivers that have
 * waited too long to connect. It refuses no health route.
 */
@Provider
@PreMatching
@Priority(Priorities.AUTHENTICATION)
public class StartFilter implements ContainerRequestFilter {
  @Inject private StartupGate start;

  @Override
  public void filter(ContainerRequestContext request) {
    if (!HealthRoutes.contain(request)) {
      start.require();
      ConnectingReceivers.requireAdmitted();
    }
  }
}
