package io.restante.platform.metrics;

import io.micrometer.core.instrument.Tags;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jboss.logging.Logger;

/**
 * The two metrics of the server that the Grafana board shows, with the names and labels that the
 * Micrometer subsystem gives them.
 */
final class ServerGauges {
  private static final Logger LOG = Logger.getLogger(ServerGauges.class);
  private static final MetricDefinition MEMORY =
      new MetricDefinition("jvm_memory_used_bytes", "The amount of used memory");
  private static final MetricDefinition CONNECTIONS =
      new MetricDefinition("datasources_pool_in_use_count", "Connections that are in use");

  private ServerGauges() {}

  static void addTo(PrometheusText text) {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      String area = pool.getType() == MemoryType.HEAP ? "heap" : "nonheap";
      text.addGauge(
          MEMORY, Tags.of("area", area, "id", pool.getName()), (double) pool.getUsage().getUsed());
    }
    List.of("RestanteDS", "RestanteOwnDS").forEach(name -> addConnections(text, name));
  }

  private static void addConnections(PrometheusText text, String dataSource) {
    try {
      MBeanServer server = ManagementFactory.getPlatformMBeanServer();
      ObjectName pool =
          new ObjectName(
              "jboss.as:subsystem=datasources,data-source=" + dataSource + ",statistics=pool");
      // WildFly logs an error for each read of a resource that is missing.
      if (server.isRegistered(pool)
          && server.getAttribute(pool, "InUseCount") instanceof Number inUse) {
        text.addGauge(
            CONNECTIONS,
            Tags.of("app", "wildfly", "type", "data-source", "name", dataSource),
            inUse.doubleValue());
      }
    } catch (JMException | RuntimeException hidden) {
      LOG.debugf(hidden, "The server does not show the pool of %s.", dataSource);
    }
  }
}
