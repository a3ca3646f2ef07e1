package io.restante.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import jakarta.transaction.RollbackException;
import java.sql.SQLException;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors for a failure of the database. */
class TransactionRetryTest {
  /** The pool wraps the error in this way if its sorter does not find it fatal. */
  @ParameterizedTest
  @CsvSource({
    "1180, HY000, UNKNOWN_OUTCOME",
    "1317, 70100, UNKNOWN_OUTCOME",
    "1213, 40001, UNAVAILABLE",
    "1290, HY000, UNAVAILABLE"
  })
  void failedCommitIsUnknownUnlessItsErrorProvesARollback(
      int number, String state, ErrorCode code) {
    XAException commit = new XAException(XAException.XA_RBROLLBACK);
    commit.initCause(new SQLException("Failed", state, number));
    RollbackException rollback = new RollbackException();
    rollback.addSuppressed(commit);

    assertThat(TransactionRetry.translate(new IllegalStateException(rollback)))
        .isInstanceOfSatisfying(RestanteException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @Test
  void workWithSeveralCommitsNeverSaysThatNothingWasChanged() {
    assertThatThrownBy(
            () ->
                TransactionRetry.inSeveralCommits(
                    () -> {
                      throw TransactionRetry.unavailable(new SQLException("Lost", "08000"));
                    }))
        .isInstanceOfSatisfying(
            RestanteException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME));
  }
}
