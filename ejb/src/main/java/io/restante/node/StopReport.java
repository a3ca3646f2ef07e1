package io.restante.node;

import io.restante.platform.database.pool.ConnectionPools;
import io.restante.platform.job.NamedThreads;
import io.restante.platform.time.ShutdownTimeout;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jboss.logging.Logger;

/**
 * Tells the other nodes that this one stops. If the database does not answer in time, they see a
 * silent node.
 *
 * <p>The report is one statement outside of a transaction, because a server that stops refuses
 * calls of session beans. It locks only the row of this node.
 */
@Dependent
class StopReport {
  private static final Logger LOG = Logger.getLogger(StopReport.class);
  private static final String UPDATE =
      "UPDATE node SET status = ?, checks = NULL WHERE name = ? AND instance = ?";

  @Resource private ManagedThreadFactory threads;
  @Inject private ThisNode node;

  void send() {
    FutureTask<Integer> update = new FutureTask<>(this::update);
    try {
      NamedThreads.of(threads, "stop").newThread(update).start();
      update.get(ShutdownTimeout.REPORT.fromNow().millis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException | RuntimeException e) {
      Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
      LOG.infof("The stop of this node was not recorded: %s.", cause.getClass().getSimpleName());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private int update() throws SQLException {
    try (Connection connection = ConnectionPools.connection();
        PreparedStatement statement = connection.prepareStatement(UPDATE)) {
      statement.setString(1, NodeStatus.STOPPED.name());
      statement.setString(2, node.name());
      statement.setString(3, node.instance());
      return statement.executeUpdate();
    }
  }
}
