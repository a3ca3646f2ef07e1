package io.restante.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlTextTest {
  @ParameterizedTest
  @CsvSource({
    "select row_count (), true",
    "SELECT Found_Rows(), true",
    "show warnings, true",
    "SHOW COUNT(*) ERRORS, true",
    "get current diagnostics @rows = number, true",
    "SELECT @@session.warning_count, true",
    "SELECT @@error_count, true",
    "SELECT row_count FROM shows, false",
    "SELECT @@time_zone, false",
    "SELECT * FROM queue_counter, false"
  })
  void recognizesEachWayToReadDiagnostics(String sql, boolean reads) {
    assertThat(SqlText.readsDiagnostics(sql)).isEqualTo(reads);
  }
}
