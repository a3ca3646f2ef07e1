package io.restante.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationFilesTest {

  private static final Path DIRECTORY = Path.of("src/main/resources/db/migration");
  private static final Pattern NAME = Pattern.compile("V(\\d{3})__[a-z]+(_[a-z]+)+\\.sql");

  private static final Pattern TABLE = Pattern.compile("CREATE TABLE .*?;", Pattern.DOTALL);

  private static final Pattern NOT_REPEATABLE =
      Pattern.compile(
          "CREATE TABLE (?!IF NOT EXISTS)|ADD (COLUMN|KEY|INDEX|UNIQUE KEY|CONSTRAINT)"
              + " (?!IF NOT EXISTS)|DROP \\w+ (?!IF EXISTS)|INSERT (?!IGNORE)");

  static List<Path> migrations() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.sorted().toList();
    }
  }

  @Test
  void migrationsAreNumberedWithoutGapsAndNamedByVerbAndThing() throws IOException {
    int number = 0;
    for (Path file : migrations()) {
      Matcher name = NAME.matcher(file.getFileName().toString());
      assertThat(name.matches()).as(file.toString()).isTrue();
      assertThat(Integer.parseInt(name.group(1))).as(file.toString()).isEqualTo(++number);
    }
    assertThat(number).isPositive();
  }

  @ParameterizedTest
  @MethodSource("migrations")
  void migrationBeginsWithItsPurpose(Path file) throws IOException {
    assertThat(Files.readAllLines(file).get(0)).startsWith("-- ").endsWith(".");
  }

  @ParameterizedTest
  @MethodSource("migrations")
  void tableNamesItsEngineAndCollation(Path file) throws IOException {
    Matcher table = TABLE.matcher(Files.readString(file));
    while (table.find()) {
      assertThat(table.group())
          .endsWith("ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;");
    }
  }

  /** An interrupted migration runs again from its beginning. */
  @ParameterizedTest
  @MethodSource("migrations")
  void migrationCanRunAgain(Path file) throws IOException {
    assertThat(AddingStatements.WIDENED.matcher(Files.readString(file)).replaceAll(""))
        .doesNotContainPattern(NOT_REPEATABLE);
  }

  /** The first 15 migrations are those of one release, which no earlier node runs beside. */
  @Test
  void laterMigrationsOnlyAdd() throws IOException {
    List<Path> later = migrations().stream().skip(15).filter(file -> !barsBuilds(file)).toList();
    assertThat(later).isNotEmpty();
    for (Path file : later) {
      assertThat(AddingStatements.others(Files.readString(file))).as(file.toString()).isEmpty();
    }
  }

  /** These migrations break old nodes on purpose. {@code RollingUpgradesIT} shows which ones. */
  private static boolean barsBuilds(Path file) {
    return file.endsWith("V045__create_admitted_build.sql")
        || file.endsWith("V058__end_release_seven.sql");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DROP TABLE IF EXISTS node",
        "RENAME TABLE node TO nodes",
        "UPDATE node SET instance = ''",
        "CREATE UNIQUE INDEX one ON node (instance)",
        "ALTER TABLE node ADD COLUMN IF NOT EXISTS a INT NULL, DROP COLUMN IF EXISTS instance",
        "ALTER TABLE node RENAME COLUMN instance TO run",
        "ALTER TABLE node DROP CONSTRAINT IF EXISTS one, ADD CONSTRAINT other CHECK (a > 0)",
        "ALTER TABLE node CHANGE instance run INT",
        "alter table node modify instance INT",
        "ALTER TABLE node ADD COLUMN IF NOT EXISTS a DECIMAL(9, 2) NOT NULL",
        "ALTER TABLE node ADD COLUMN IF NOT EXISTS a INT DEFAULT 0 UNIQUE",
        "ALTER TABLE node ADD UNIQUE KEY IF NOT EXISTS one (instance)",
        "ALTER TABLE node ADD CONSTRAINT IF NOT EXISTS one CHECK (encryption_key > 0)",
        "CREATE TABLE IF NOT EXISTS tag (q BIGINT, FOREIGN KEY (q) REFERENCES queue (id))"
      })
  void statementThatMayBreakAnOldNodeIsFound(String statement) {
    assertThat(AddingStatements.others(statement + ";")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE node ADD COLUMN IF NOT EXISTS a INT NOT NULL DEFAULT 0, ADD KEY IF NOT EXISTS b (a, name)",
        "CREATE TABLE IF NOT EXISTS tag (q BIGINT, FOREIGN KEY (q) REFERENCES queue (id) ON DELETE CASCADE)"
      })
  void statementThatOnlyAddsIsAllowed(String statement) {
    assertThat(AddingStatements.others("-- Do not DROP it.\n" + statement + ";")).isEmpty();
  }
}
