package io.restante.transaction.lastresource.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import jakarta.resource.spi.ManagedConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationDatabaseTest {
  private record Refusing(String name, String state, boolean isUp) implements DecisionDatasource {
    @Override
    public Connection ofTransaction() throws SQLException {
      return open().connection();
    }

    @Override
    public OpenedConnection open() throws SQLException {
      throw new SQLException("Refused", state);
    }

    @Override
    public List<ManagedConnection> removeIdleConnections() {
      throw new AssertionError("No connection was lost.");
    }
  }

  @ParameterizedTest
  @CsvSource({"08001, true", "28000, false"})
  void failedLoginFailsTheMarkerAndIsAnOutageUnlessTheUserIsRefused(
      String state, boolean isOutage) {
    ApplicationDatabase database =
        new ApplicationDatabase(
            new Refusing("Shop", state, true),
            new ApplicationDatabase.NodeContext(
                () -> "installation", Thread::new, Clock.systemUTC(), false));
    try {
      assertThatThrownBy(() -> database.marker("id", Instant.now()))
          .hasFieldOrPropertyWithValue("code", ErrorCode.UNAVAILABLE)
          .hasMessage("The database of Shop is unavailable: Refused.");
      assertThat(database.outage().isPresent()).isEqualTo(isOutage);
    } finally {
      database.close();
    }
  }
}
