package io.restante.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionWatchTest {
  private static final String INSERT = "INSERT INTO t VALUES (?)";
  private static final String OF_RESTANTE = SqlText.RESTANTE_PREFIX + INSERT;

  private final TransactionWatch watch = new TransactionWatch();

  @BeforeEach
  void begin() {
    watch.answered(INSERT, true);
  }

  @ParameterizedTest
  @ValueSource(ints = {1213, 1020, 1206})
  void errorThatRollsBackRefusesAllUntilTheEnd(int number) throws SQLException {
    watch.failed(INSERT, number);

    requireState("40000", () -> watch.admit("SELECT 1"));
    requireState("40000", watch::requireNotLost);
    watch.end();
    watch.admit(INSERT);
  }

  @ParameterizedTest
  @ValueSource(strings = {INSERT, " /* why */ update t SET n = 1", "SET STATEMENT a=1 FOR DO 1"})
  void answerWithoutATransactionIsADeadlockThatMayBeRepeated(String sql) {
    watch.answered(sql, false);

    requireState("40001", watch::requireNoSilentLoss);
    requireState("40000", watch::requireNotLost);
  }

  @Test
  void pingDecidesAfterAnotherError() {
    watch.failed(INSERT, 1062);
    assertThat(watch.isInDoubt()).isTrue();
    watch.answered("", true);
    assertThat(watch.isLost()).isFalse();

    watch.failed(INSERT, 1205);
    watch.answered("", false);
    assertThat(watch.isLost()).isTrue();
  }

  @Test
  void deadlockIsSeenAfterAnErrorOfAStatementThatCouldHaveCommitted() {
    watch.failed("RELEASE SAVEPOINT s", 1305);
    watch.answered("", true);

    watch.failed(INSERT, 1213);

    assertThat(watch.isLost()).isTrue();
  }

  @Test
  void schemaChangeThatFailsHasCommitted() {
    watch.failed("CREATE TABLE t (n INT)", 1050);
    watch.answered("", false);

    assertThat(watch.isLost()).isFalse();
  }

  @Test
  void timeoutRollsBackIfTheServerSaysSo() {
    watch.timeoutRollsBack();

    watch.failed(INSERT, 1205);

    assertThat(watch.isLost()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"COMMIT", "CREATE TABLE u (n INT)", "SET autocommit = 1"})
  void statementThatCommitsLosesNothing(String sql) throws SQLException {
    watch.answered(sql, false);

    watch.admit(OF_RESTANTE);
    assertThat(watch.isLost()).isFalse();
  }

  @Test
  void rollbackBySqlIsPlainJdbcUntilRestanteTakesPart() throws SQLException {
    watch.answered("ROLLBACK", false);

    watch.admit(INSERT);
    requireState("40000", () -> watch.admit(OF_RESTANTE));
  }

  @Test
  void commitInARoutineDoesNotExcuseItsRollback() {
    watch.sends("CALL work()", false, false);
    watch.answered("CALL work()", false);
    watch.counted(new SessionCounters.Counts(1, 1, 1));

    requireState("40000", () -> watch.admit(OF_RESTANTE));
    requireState("08007", watch::admitCommit);
  }

  private static void requireState(String state, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, failure -> assertThat(failure.getSQLState()).isEqualTo(state));
  }
}
