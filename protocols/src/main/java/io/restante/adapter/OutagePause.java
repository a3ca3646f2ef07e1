package io.restante.adapter;

import io.restante.platform.database.DatabaseErrors;
import io.restante.transaction.lastresource.DatabaseOutages;
import io.restante.transaction.lastresource.table.ApplicationDatabases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Pauses one bean while a database that it uses is down. After each failed delivery it asks these
 * databases, because a bean may hide their errors. After an outage or a lost connection, it flushes
 * their pools, which may keep dead connections.
 */
final class OutagePause {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** A pool that has no connection joins no transaction. Only this error names its datasource. */
  private static final Pattern NO_CONNECTION = Pattern.compile("IJ000453: .*?(java:\\S+)");

  private final ApplicationDatabases databases;
  private final DatabaseOutages outages;
  private volatile List<String> ofLastSuccess = List.of();
  private volatile String unavailable;

  OutagePause(ApplicationDatabases databases, DatabaseOutages outages) {
    this.databases = databases;
    this.outages = outages;
  }

  /** Returns a view of the datasources of the thread's transaction. */
  Supplier<List<String>> watch() {
    return databases.ofTransaction().enlistedNames();
  }

  void noteSuccess(List<String> datasources) {
    ofLastSuccess = datasources;
  }

  /**
   * Returns why a failed delivery costs no attempt. If a database is down, begins the pause.
   *
   * @param failure null if the bean has only asked for a rollback
   * @param begin the {@code nanoTime} at which the delivery began
   */
  Optional<String> excuse(
      DatabaseOutages.ReceivedMessageId message,
      Throwable failure,
      List<String> datasources,
      long begin) {
    boolean isLoss = DatabaseOutages.isLostConnection(failure);
    List<String> refusing =
        DatabaseErrors.causes(failure)
            .map(cause -> NO_CONNECTION.matcher(String.valueOf(cause.getMessage())))
            .filter(Matcher::lookingAt)
            .map(match -> match.group(1))
            .toList();
    List<String> names =
        Stream.of(refusing, datasources, ofLastSuccess).flatMap(List::stream).distinct().toList();
    for (String name : names) {
      Optional<String> outage = databases.outageOf(name, isLoss);
      if (outage.isPresent()) {
        unavailable = name;
        return Optional.of("The bean pauses. " + outage.get());
      }
    }
    flushAfterLoss(failure, names, begin);
    // The node's own connection also notices a restart whose error the bean has hidden.
    return (isLoss || names.stream().anyMatch(name -> databases.wasFlushedSince(name, begin)))
            && !outages.noteLoss(List.of(message))
        ? Optional.of("The bean has lost a database connection. The attempt does not count.")
        : Optional.empty();
  }

  /** Flushes some pools if a delivery that began at a {@code nanoTime} has lost a connection. */
  void flushAfterLoss(Throwable failure, List<String> datasources, long begin) {
    if (DatabaseOutages.isLostConnection(failure)) {
      datasources.forEach(name -> databases.flushPools(name, begin));
    }
  }

  /** Returns true if the bean may receive. Otherwise returns after a second. */
  boolean awaitEnd() {
    String name = unavailable;
    if (name == null) {
      return true;
    }
    if (databases.outageOf(name, true).isEmpty()) {
      databases.flushPools(name, System.nanoTime());
      unavailable = null;
      return true;
    }
    LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
    return false;
  }
}
