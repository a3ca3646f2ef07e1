package io.restante.ctl.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogFilterTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''                | ''             |",
        "shop,restante     | restante       |",
        "''                | restante_old   |",
        "shop,restante_old | ''             | binlog_do_db=shop,restante_old",
        "''                | mysql,restante | binlog_ignore_db=mysql,restante"
      })
  void namesTheFilterThatLeavesTheSchemaOut(String only, String ignored, String filter) {
    assertThat(LogFilter.excluding("restante", only, ignored).orElse(null)).isEqualTo(filter);
  }
}
