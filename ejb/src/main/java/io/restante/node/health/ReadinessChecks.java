package io.restante.node.health;

import io.restante.engine.outbox.ArtemisBroker;
import io.restante.engine.pipeline.RunningBatches;
import io.restante.node.NodeReporter;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.MixedVersions;
import io.restante.platform.database.StartupGate;
import io.restante.platform.database.WriteRefusal;
import io.restante.platform.database.migration.SchemaMigration;
import io.restante.platform.database.pool.ConnectionPools;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.job.TimerWatchdog;
import io.restante.platform.time.CachedValue;
import io.restante.platform.time.ExpiryClock;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether this node is ready for requests. Checks the database, whether it takes writes,
 * the schema, the clock, the other nodes, the timers and the broker. Without the broker the node
 * serves all requests, and events wait in the outbox.
 */
@ApplicationScoped
public class ReadinessChecks {
  /**
   * The results are kept for this time, because callers need no token and each check is a query.
   */
  private static final Duration CACHE_TTL = Duration.ofSeconds(1);

  /** MariaDB 12 returns {@code read_only} as text, and earlier versions return a number. */
  private static final String QUERY =
      """
      SELECT @@global.read_only IN ('0', 'OFF') AND NOT @@global.innodb_read_only,
             @@global.log_bin AND @@global.binlog_format = 'STATEMENT'
      """;

  @Inject private SchemaMigration schema;
  @Inject private StartupGate start;
  @Inject private NodeReporter reporter;
  @Inject private MixedVersions versions;
  @Inject private ExpiryClock clock;
  @Inject private ArtemisBroker broker;
  @Inject private RunningBatches batches;
  @Inject private Ticker ticker;
  @Inject private DispatchGate gate;
  @Inject private TimerWatchdog watchdog;

  private final CachedValue<List<HealthCheck>> checks =
      new CachedValue<>(this::check, CACHE_TTL, () -> ticker.nanos());

  /** Returns the results of all checks. They are at most one second old. */
  public List<HealthCheck> checks() {
    return checks.get();
  }

  private List<HealthCheck> check() {
    try (Connection connection = ConnectionPools.connection();
        Statement statement = connection.createStatement()) {
      clock.synchronize(connection);
      try (ResultSet rows = statement.executeQuery(QUERY)) {
        rows.next();
        return List.of(
            database(rows.getBoolean(1), rows.getBoolean(2)),
            start.isComplete()
                ? HealthCheck.up("schema", schema.version())
                : HealthCheck.down("schema", "the node has not started"),
            clock(),
            nodes(),
            dispatch(),
            messaging(),
            timers());
      }
    } catch (SQLException e) {
      return List.of(HealthCheck.down("database", reason(e)), messaging());
    }
  }

  /**
   * With READ COMMITTED, InnoDB refuses each write that the binary log would keep as a statement.
   */
  private HealthCheck database(boolean isWritable, boolean logsStatements) {
    if (!isWritable) {
      return HealthCheck.down("database", "read-only");
    }
    Optional<WriteRefusal> refusal = ConnectionPools.writeRefusal();
    if (refusal.isPresent()) {
      return HealthCheck.down("database", refusal.get().state());
    }
    if (batches.isAnyStuck()) {
      return HealthCheck.down("database", "a batch is stuck");
    }
    return logsStatements
        ? HealthCheck.down("database", "binlog_format=STATEMENT")
        : HealthCheck.up("database", null);
  }

  private static String reason(SQLException failure) {
    if (DatabaseErrors.isReadOnly(failure)) {
      return "read-only";
    }
    // The errors of the driver have no positive number.
    int number = DatabaseErrors.number(failure);
    return number > 0 ? "error " + number : "no connection";
  }

  private HealthCheck nodes() {
    int earlier = versions.earlierNodes().size();
    return reporter.conflicts().isEmpty()
        ? HealthCheck.up("nodes", earlier == 0 ? null : earlier + " with an earlier build")
        : HealthCheck.degraded("nodes", "conflict with another node, see the log");
  }

  private HealthCheck dispatch() {
    return gate.isRunning()
        ? HealthCheck.up("dispatch", null)
        : HealthCheck.degraded("dispatch", start.isComplete() ? gate.state().name() : null);
  }

  private HealthCheck timers() {
    return watchdog
        .lateness()
        .map(late -> HealthCheck.degraded("timers", "late by " + late.toSeconds() + " s"))
        .orElseGet(() -> HealthCheck.up("timers", null));
  }

  private HealthCheck messaging() {
    return broker.isReachable()
        ? HealthCheck.up("messaging", null)
        : HealthCheck.degraded("messaging", "the broker cannot be reached");
  }

  private HealthCheck clock() {
    Duration skew = clock.skew();
    String detail = "skew " + skew.toMillis() + " ms";
    return skew.compareTo(ExpiryClock.MAX_SKEW) > 0
        ? HealthCheck.down("clock", detail)
        : HealthCheck.up("clock", detail);
  }
}
