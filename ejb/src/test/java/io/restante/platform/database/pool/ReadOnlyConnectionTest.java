package io.restante.platform.database.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.WriteRefusal;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadOnlyConnectionTest {
  private static final String REMEDY = "SET GLOBAL sync_binlog = 1";

  private final List<Object> prepared = new ArrayList<>();
  private final Connection connection =
      ReadOnlyConnection.of(
          (Connection)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {Connection.class},
                  (proxy, method, arguments) -> {
                    prepared.add(arguments[0]);
                    return null;
                  }),
          WriteRefusal.unflushed(REMEDY));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select 1",
        "(SELECT 1) UNION ALL (SELECT 2)",
        "SET STATEMENT innodb_lock_wait_timeout = 0 FOR SELECT 1 FROM t FOR UPDATE",
        "SET idle_transaction_timeout = 5"
      })
  void statementThatChangesNoRowIsPrepared(String sql) throws SQLException {
    connection.prepareStatement(sql);

    assertThat(prepared).containsExactly(sql);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "insert into t select 1",
        "DELETE FROM t RETURNING id",
        "SET STATEMENT innodb_lock_wait_timeout = 0 FOR UPDATE t SET n = 1"
      })
  void writeIsRefusedAsAnOutageWithItsRemedy(String sql) {
    Throwable refusal = catchThrowable(() -> connection.prepareStatement(sql));

    assertThat(prepared).isEmpty();
    assertThat(DatabaseErrors.isOfWholeDatabase(refusal)).isTrue();
    assertThat(DatabaseErrors.provesRollback(refusal)).isTrue();
    assertThat(TransactionRetry.unavailable(refusal)).hasMessageContaining(REMEDY);
  }
}
