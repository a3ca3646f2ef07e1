package io.restante.notification;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jboss.logging.Logger;

/** WildFly tells an application nothing of a suspension, but its management model has the state. */
public final class Suspension {
  private static final Logger LOG = Logger.getLogger(Suspension.class);

  private Suspension() {}

  /** Returns true if the server takes no new requests, because it is suspended or stops. */
  public static boolean hasBegun() {
    try {
      Object state =
          ManagementFactory.getPlatformMBeanServer()
              .getAttribute(new ObjectName("jboss.as:management-root=server"), "suspendState");
      return !"RUNNING".equals(state);
    } catch (JMException | RuntimeException unknown) {
      LOG.debug("The server does not show whether it is suspended.", unknown);
      return false;
    }
  }
}
