package io.restante.platform.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.lang.reflect.Field;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * The registry whose meters the server publishes.
 *
 * <p>WildFly 39 injects a view of its registry. The view passes on only meters without a help text
 * and without buckets, and keeps all others to itself. So Restante registers its meters with the
 * registry behind the view, and adds the label that the view would add (ADR 45).
 *
 * @param tags the label {@code WF_DEPLOYMENT}, by which the view finds the meters of an application
 */
record PublishedRegistry(MeterRegistry registry, Tags tags) {
  private static final Logger LOG = Logger.getLogger(PublishedRegistry.class);
  private static final String PROMETHEUS =
      "org.wildfly.extension.micrometer.prometheus.WildFlyPrometheusRegistry";
  private static final String VIEW =
      "org.wildfly.extension.micrometer.registry.ApplicationRegistry";

  static PublishedRegistry behind(MeterRegistry injected) {
    if (!injected.getClass().getName().equals(VIEW)) {
      return new PublishedRegistry(injected, Tags.empty());
    }
    Meter sample = injected.counter("restante_probe");
    injected.remove(sample);
    return new PublishedRegistry(parentOf(injected), Tags.of(sample.getId().getTags()));
  }

  /** Returns the registry of {@code /prometheus}, if the server has one. */
  Optional<MeterRegistry> prometheus() {
    return registry instanceof CompositeMeterRegistry composite
        ? composite.getRegistries().stream()
            .filter(each -> each.getClass().getName().equals(PROMETHEUS))
            .findAny()
        : Optional.empty();
  }

  /** Returns the view itself in a version of WildFly in which it has no registry behind it. */
  private static MeterRegistry parentOf(MeterRegistry view) {
    for (Field field : view.getClass().getDeclaredFields()) {
      if (MeterRegistry.class.isAssignableFrom(field.getType())) {
        try {
          field.setAccessible(true);
          return (MeterRegistry) field.get(view);
        } catch (IllegalAccessException e) {
          throw new IllegalStateException("The meter registry of WildFly cannot be used.", e);
        }
      }
    }
    LOG.warn(
        "The Micrometer subsystem of this server may not publish the metrics of Restante."
            + " Scrape /restante/v1/metrics.");
    return view;
  }
}
