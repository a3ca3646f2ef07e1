package io.restante.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class DatabaseErrorsTest {
  @Test
  void failureWithoutAMessageIsNamedByItsClass() {
    assertThat(DatabaseErrors.message(new SQLException())).isEqualTo("java.sql.SQLException");
    assertThat(DatabaseErrors.message(new IllegalStateException()))
        .isEqualTo("java.lang.IllegalStateException");
  }
}
