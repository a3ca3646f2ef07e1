package io.restante.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.restante.config.FormerNames;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.function.ToDoubleFunction;

/**
 * Gives access to the meter registry of the server. Removes the meters when the application is
 * undeployed, because WildFly keeps them. After the next deployment they would still have the old
 * values.
 */
@ApplicationScoped
public class Meters {

  private MeterRegistry registry;

  /** For the container. */
  protected Meters() {}

  @Inject
  Meters(Instance<MeterRegistry> server) {
    // Without a Micrometer subsystem, the server publishes no meters.
    registry = server.isResolvable() ? server.get() : new SimpleMeterRegistry();
  }

  /**
   * Returns the registry. Register meters by its own methods, because WildFly does not publish
   * meters that a builder registers.
   */
  public MeterRegistry registry() {
    return registry;
  }

  /** Registers a gauge, also under its former name. The caller must keep the object. */
  public <T> T gauge(String name, T object, ToDoubleFunction<T> value) {
    FormerNames.all(name).forEach(each -> registry.gauge(each, object, value));
    return object;
  }

  /** Increments a counter, also under its former name. */
  public void count(String name, String tag, String value) {
    FormerNames.all(name).forEach(each -> registry.counter(each, tag, value).increment());
  }

  @PreDestroy
  void removeAll() {
    registry.clear();
  }
}
