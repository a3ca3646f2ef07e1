package io.restante.transaction.lastresource.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.error.ErrorCode;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecisionFailureTest {
  @ParameterizedTest
  @CsvSource({
    "The transaction log is full, S0002, 9002, UNAVAILABLE",
    "The filegroup is full, S0002, 1105, UNAVAILABLE",
    "ORA-01653: unable to extend table, 72000, 1653, UNAVAILABLE",
    "Invalid object name, S0002, 208, UNSUPPORTED_CAPABILITY",
    "Unknown error of MariaDB, HY000, 1105, UNSUPPORTED_CAPABILITY"
  })
  void fullDatabaseIsAnOutage(String text, String state, int number, ErrorCode code) {
    assertThat(DecisionFailure.of("Shop", new SQLException(text, state, number)).code())
        .isEqualTo(code);
  }
}
