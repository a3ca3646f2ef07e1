package io.restante.transaction.lastresource;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.resource.ResourceException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;

class InboxConsumerResourcesTest {
  @Test
  void databaseThatIsUnreachableReadOnlyOrFullIsAnOutage() {
    assertThat(
            List.of(
                new SQLException("Socket error", "08000"),
                new SQLException("terminating connection", "57P01"),
                new SQLTimeoutException("Connection was killed", "70100", 1927),
                new SQLException("read-only", "HY000", 1290),
                new SQLException("The table is full", "HY000", 1114),
                new SQLException(new ResourceException("IJ000453: Unable to get a connection"))))
        .map(IllegalStateException::new)
        .allMatch(InboxConsumerResources::showsOutage);
  }

  @Test
  void wrongDataAndSlowHandlersAreNoOutage() {
    assertThat(
            List.of(
                new IllegalArgumentException(),
                new SQLException("Duplicate entry", "23000", 1062),
                new SQLTimeoutException("max_statement_time exceeded", "70100", 1969),
                new SQLException("canceling statement", "57014"),
                new SQLException(new ResourceException("IJ000459: Transaction is not active"))))
        .map(IllegalStateException::new)
        .noneMatch(InboxConsumerResources::showsOutage);
  }
}
