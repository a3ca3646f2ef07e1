package io.restante.engine.notification;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jboss.logging.Logger;

/**
 * The limits of connections outside Restante. An unknown limit is {@link Long#MAX_VALUE}.
 *
 * @param listener the lowest {@code max-connections} of WildFly's listeners
 * @param openFiles the limit of the process
 */
record ConnectionCapacity(long listener, long openFiles) {
  private static final Logger LOG = Logger.getLogger(ConnectionCapacity.class);

  private static final long MAX_STREAMS = 100_000;

  /** The {@code max-connections} that Restante's scripts give a listener. */
  private static final long USUAL_LISTENER = 10_000;

  /** A plain stream needs 14 KiB of heap. The rest is for a JWT and TLS. */
  private static final long STREAM_BYTES = 32 << 10;

  /** Asks XNIO, because the management model cannot be read while the server boots. */
  static ConnectionCapacity ofServer() {
    return new ConnectionCapacity(
        lowest("org.xnio:worker=\"default\",address=*,*", "ConnectionLimitHighWater"),
        lowest(ManagementFactory.OPERATING_SYSTEM_MXBEAN_NAME, "MaxFileDescriptorCount"));
  }

  /** With HTTP/1.1, a device has a second connection for its requests. A fifth stays for others. */
  static long streamsOf(long connections) {
    return Math.clamp(Math.min(connections, Integer.MAX_VALUE) * 2 / 5, 1, MAX_STREAMS);
  }

  /** Returns how many event streams these limits and an eighth of a heap allow. */
  long affordableStreams(long heapBytes) {
    long connections = Math.min(listener == Long.MAX_VALUE ? USUAL_LISTENER : listener, openFiles);
    return Math.min(streamsOf(connections), heapBytes / 8 / STREAM_BYTES);
  }

  /**
   * Returns a warning for each limit that is too low for the settings.
   *
   * @param connections 0 if it is not set
   */
  List<String> contradictions(long connections, int streams) {
    List<String> warnings = new ArrayList<>();
    if (listener < connections) {
      warnings.add(
          ("restante.max-connections is %d, but a listener has max-connections %d. Set it in the"
                  + " environment and run configure.sh apply, or change the listener.")
              .formatted(connections, listener));
    } else if (listener <= streams) {
      warnings.add(
          ("restante.stream.maximum is %d, but a listener has max-connections %d. Event streams can"
                  + " block all other requests. Raise RESTANTE_MAX_CONNECTIONS.")
              .formatted(streams, listener));
    }
    long needed = Math.max(connections, streams);
    if (openFiles <= needed) {
      warnings.add(
          ("The settings allow %d connections, but the process may open only %d files. Raise"
                  + " ulimit -n, or LimitNOFILE of systemd.")
              .formatted(needed, openFiles));
    }
    return warnings;
  }

  private static long lowest(String pattern, String attribute) {
    long lowest = Long.MAX_VALUE;
    try {
      MBeanServer server = ManagementFactory.getPlatformMBeanServer();
      for (ObjectName name : server.queryNames(new ObjectName(pattern), null)) {
        if (server.getAttribute(name, attribute) instanceof Number limit && limit.longValue() > 0) {
          lowest = Math.min(lowest, limit.longValue());
        }
      }
    } catch (JMException | RuntimeException unknown) {
      LOG.debugf(unknown, "The server does not show %s.", attribute);
    }
    return lowest;
  }
}
