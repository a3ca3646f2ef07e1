package io.restante.platform.config;

import java.lang.management.ManagementFactory;
import java.util.Set;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import org.jboss.logging.Logger;

/**
 * Reads from an MBean whether WildFly is starting, suspended or stopping. The resource adapter
 * reads the same MBean with its own class.
 */
public final class ProcessState {
  private static final Logger LOG = Logger.getLogger("io.restante.config.ProcessState");
  private static final Logger SUSPENSION_LOG =
      Logger.getLogger("io.restante.notification.Suspension");
  private static final String PROCESS_STATE = "ProcessState";
  private static final String RUNNING_STATE = "RunningState";

  /** Role-based access control does not apply to this MBean within the process. */
  public static final String MBEAN = "jboss.root:type=state";

  private static final Set<String> NOT_RUNNING =
      Set.of("starting", "pre-suspend", "suspending", "suspended", "stopping");

  private ProcessState() {}

  /** Returns true if the server has the MBean with both attributes. */
  public static boolean isShown() {
    return !read(PROCESS_STATE).isEmpty() && !read(RUNNING_STATE).isEmpty();
  }

  public static boolean isStarting() {
    return is("starting");
  }

  /** Returns true from the beginning of a suspension or a stop, and until the end of a start. */
  public static boolean isSuspended() {
    String state = read(RUNNING_STATE);
    if (state.isEmpty()) {
      SUSPENSION_LOG.debug("The server does not show whether it is suspended.");
    }
    return NOT_RUNNING.contains(state);
  }

  /** Runs a task when the server has drained, and begins to stop. Returns what cancels this. */
  public static Runnable onStop(Runnable task) {
    NotificationListener listener =
        (notification, nothing) -> {
          if (is("stopping")) {
            task.run();
          }
        };
    call((server, name) -> server.addNotificationListener(name, listener, null, null));
    return () -> call((server, name) -> server.removeNotificationListener(name, listener));
  }

  private static boolean is(String state) {
    return state.equals(read(PROCESS_STATE));
  }

  private static String read(String attribute) {
    String[] answer = {""};
    call((server, name) -> answer[0] = String.valueOf(server.getAttribute(name, attribute)));
    return answer[0];
  }

  private interface Call {
    void on(MBeanServer server, ObjectName name) throws JMException;
  }

  private static void call(Call call) {
    try {
      call.on(ManagementFactory.getPlatformMBeanServer(), new ObjectName(MBEAN));
    } catch (JMException missing) {
      LOG.debug("The server does not show its state.", missing);
    }
  }
}
