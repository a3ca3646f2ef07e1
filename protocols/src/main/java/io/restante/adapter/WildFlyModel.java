package io.restante.adapter;

import io.restante.platform.config.ProcessState;
import io.restante.platform.config.WarningOnce;
import io.restante.platform.time.Deadline;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jboss.logging.Logger;

/** Reads the size of the pool from the management model of WildFly. */
final class WildFlyModel {

  private static final Logger LOG = Logger.getLogger("io.restante.adapter.ServerModel");

  /** Each delivery asks for the size of the pool until it is known, and a read is expensive. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  private static volatile Deadline nextRead = Deadline.in(Duration.ZERO);

  private WildFlyModel() {}

  /**
   * Returns the greatest number of connections of {@code RestanteDS}. Returns 0 while the server
   * boots, or if it hides its model.
   */
  static int connections() {
    if (!nextRead.isOver()) {
      return 0;
    }
    boolean hasBooted = !ProcessState.isStarting();
    int size = (int) number("subsystem=datasources,data-source=RestanteDS", "maxPoolSize");
    if (size == 0 && hasBooted && !ProcessState.isSuspended()) {
      nextRead = Deadline.in(RETRY_DELAY);
      WarningOnce.log(
          "Restante cannot read the management model. So all MDBs share 8 slots instead of half of the pool RestanteDS. With role-based access control, give the role Monitor to the user anonymous. Otherwise, add /subsystem=jmx/expose-model=resolved.");
    }
    return size;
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
