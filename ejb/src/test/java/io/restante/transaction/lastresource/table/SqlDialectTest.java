package io.restante.transaction.lastresource.table;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlDialectTest {
  @ParameterizedTest
  @CsvSource({
    "SQLSERVER, shop, dbo, `shop`.`dbo`.restante_decision",
    "MARIADB, a`b, , `a``b`.restante_decision",
    "MARIADB, def, shop, `shop`.restante_decision",
    "POSTGRESQL, , public, `public`.restante_decision",
    "GENERIC, , , restante_decision"
  })
  void nameHasEachPartThatAConnectionCanChange(
      SqlDialect dialect, String catalog, String schema, String name) {
    assertThat(dialect.tableName("`", catalog, schema)).isEqualTo(name);
  }
}
