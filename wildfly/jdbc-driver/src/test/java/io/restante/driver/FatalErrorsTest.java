package io.restante.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FatalErrorsTest {
  private final FatalErrors sorter = new FatalErrors();

  @ParameterizedTest
  @CsvSource({
    "-1, 0A000, false",
    "-1, 42000, false",
    "1, 45000, false",
    "1005, HY000, false",
    "1062, 23000, false",
    "1213, 40001, false",
    "0, , false",
    "-1, 08000, true",
    "1220, 08000, true",
    "1927, 70100, true",
    "1290, HY000, true"
  })
  void onlyErrorsOfTheConnectionOrTheServerAreFatal(int number, String state, boolean fatal) {
    assertThat(sorter.isExceptionFatal(new SQLException("", state, number))).isEqualTo(fatal);
  }

  /** The pool reports a fatal error of a commit as an unknown outcome. */
  @ParameterizedTest
  @CsvSource({
    "1180, HY000, true", "1317, 70100, true", "1026, HY000, true", "9999, , true",
    "-1, 08000, true", "1213, 40001, false", "1205, HY000, false", "1290, HY000, false"
  })
  void failedCommitIsFatalUnlessItsErrorProvesARollback(int number, String state, boolean fatal) {
    SQLException failure =
        CommitCheckingConnection.withOutcome(new SQLException("", state, number));

    assertThat(sorter.isExceptionFatal(failure)).isEqualTo(fatal);
    assertThat(failure.getErrorCode()).isEqualTo(number);
  }
}
