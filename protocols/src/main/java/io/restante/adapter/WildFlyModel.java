package io.restante.adapter;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jboss.logging.Logger;

/**
 * Reads the size of the pool and the depth of Artemis queues from the management model of WildFly.
 */
final class WildFlyModel {

  private static final Logger LOG = Logger.getLogger("io.restante.adapter.ServerModel");

  private WildFlyModel() {}

  /**
   * Returns the greatest number of connections of {@code RestanteDS}, or 0 while the server boots.
   */
  static int connections() {
    return (int) number("subsystem=datasources,data-source=RestanteDS", "maxPoolSize");
  }

  /** Returns the number of messages in a queue of Artemis, or 0 if there is no such queue. */
  static long messagesInArtemis(String queue) {
    String name = "jms.queue." + queue;
    String value = name.matches("[^,=:\"*?\\\\\\n]*") ? name : ObjectName.quote(name);
    return number(
        "subsystem=messaging-activemq,server=default,runtime-queue=" + value, "messageCount");
  }

  private static long number(String resource, String attribute) {
    try {
      MBeanServer server = ManagementFactory.getPlatformMBeanServer();
      ObjectName name = new ObjectName("jboss.as:" + resource);
      // WildFly logs an error for each read of a resource that is missing.
      return server.isRegistered(name)
              && server.getAttribute(name, attribute) instanceof Number number
          ? number.longValue()
          : 0;
    } catch (JMException | RuntimeException missing) {
      LOG.debugf("The server does not show %s of %s.", attribute, resource);
      return 0;
    }
  }
}
