package io.restante.platform.config;

import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Produces the {@link DedicatedExecutor} executors, which {@code 35-threads.cli} defines. On a
 * server with earlier scripts, produces the default executors.
 */
@ApplicationScoped
class DedicatedExecutorProducer {

  @Produces
  @DedicatedExecutor
  ManagedExecutorService executor() throws NamingException {
    return (ManagedExecutorService) find("executor");
  }

  @Produces
  @DedicatedExecutor
  @Typed(ManagedScheduledExecutorService.class)
  ManagedScheduledExecutorService scheduler() throws NamingException {
    return (ManagedScheduledExecutorService) find("scheduler");
  }

  @SuppressWarnings("BanJNDI") // The name comes from the configuration of the server.
  private static Object find(String kind) throws NamingException {
    String name = System.getProperty("io.restante.threads", "default");
    return InitialContext.doLookup("java:jboss/ee/concurrency/" + kind + "/" + name);
  }
}
