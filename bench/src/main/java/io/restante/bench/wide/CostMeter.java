package io.restante.bench.wide;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.restante.bench.Compilers;
import io.restante.bench.Servers;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Measures what a node and its database do while an operation runs. */
final class CostMeter implements AutoCloseable {
  /** {@code Rows_read} lacks the index entries that a pushed-down condition has rejected. */
  private static final String COUNTERS =
      """
      SELECT SUM(IF(variable_name = 'HANDLER_ICP_MATCH', -1, 1) * variable_value),
        (SELECT count FROM information_schema.innodb_metrics WHERE name = 'trx_rw_commits')
      FROM information_schema.global_status
      WHERE variable_name IN ('ROWS_READ', 'HANDLER_ICP_ATTEMPTS', 'HANDLER_ICP_MATCH')
      """;

  private final Servers servers;
  private final Connection database;
  private final JMXConnector node;
  private final ThreadMXBean threads;

  private record Counters(long rows, long commits) {}

  @SuppressWarnings(
      "BanJNDI") // The address is that of the local agent of the benchmark's own node.
  CostMeter(Servers servers) {
    this.servers = servers;
    try {
      database = servers.jdbc().connect();
      database.setAutoCommit(true);
      VirtualMachine machine = VirtualMachine.attach(Long.toString(servers.wildFly().pid()));
      node = JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent()));
      machine.detach();
      threads =
          ManagementFactory.getPlatformMXBean(node.getMBeanServerConnection(), ThreadMXBean.class);
    } catch (SQLException | IOException | AttachNotSupportedException e) {
      throw new IllegalStateException("Cannot connect to the servers.", e);
    }
  }

  ItemCost measure(int items, Runnable operation) {
    Counters before = counters();
    long allocatedBefore = threads.getTotalThreadAllocatedBytes();
    Supplier<Long> nodeNanos = nanosFromNow(servers.wildFly().pid());
    Supplier<Long> databaseNanos = nanosFromNow(servers.database().pid());
    long start = System.nanoTime();
    operation.run();
    double micros = (System.nanoTime() - start) / 1e3;
    double nodeMicros = nodeNanos.get() / 1e3;
    double databaseMicros = databaseNanos.get() / 1e3;
    Counters after = counters();
    return new ItemCost(
        items,
        micros / items,
        nodeMicros / items,
        databaseMicros / items,
        (double) (after.rows() - before.rows()) / items,
        (double) (after.commits() - before.commits()) / items,
        (threads.getTotalThreadAllocatedBytes() - allocatedBefore) / 1024.0 / items);
  }

  /**
   * Counts the processor time of a process. Most cases run code for the first time, so the JIT
   * compilers would hide their cost. Only Linux tells these threads apart.
   */
  private static Supplier<Long> nanosFromNow(long pid) {
    Duration whole = Servers.cpu(pid);
    Map<Path, Long> before = Compilers.nanosOfOtherThreads(pid);
    if (before.isEmpty()) {
      return () -> Servers.cpu(pid).minus(whole).toNanos();
    }
    return () ->
        Compilers.nanosOfOtherThreads(pid).entrySet().stream()
            .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
            .sum();
  }

  private Counters counters() {
    try (Statement statement = database.createStatement();
        ResultSet row = statement.executeQuery(COUNTERS)) {
      row.next();
      return new Counters(row.getLong(1), row.getLong(2));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws IOException, SQLException {
    node.close();
    database.close();
  }
}
