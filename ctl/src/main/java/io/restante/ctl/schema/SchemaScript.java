package io.restante.ctl.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Puts migrations into {@code template.sql}. The result does in SQL what a node does in {@code
 * MigrationRunner}, {@code FlywaySettings} and {@code PausingDataSource}.
 *
 * <p>The script is one compound statement, because some clients continue after an error. They would
 * record a migration that has failed. It skips the recorded migrations, because 026 would narrow a
 * check that 028 has widened.
 *
 * <p>Locks: first the migration lock of the nodes, then the tables of one statement at a time. A
 * crash leaves a part of one migration without its row in the history. The next run repeats that
 * migration.
 */
final class SchemaScript {
  private static final Pattern ALTER = Pattern.compile("(?ms)^ALTER TABLE .*?;$");
  private static final String ALTER_IN_A_PAUSE =
      """
      FOR pause IN galera_pause DO attempt: LOOP BEGIN
        DECLARE EXIT HANDLER FOR 1213 IF SYSDATE() < pause.deadline THEN ROLLBACK; ELSE RESIGNAL; END IF;
        EXECUTE IMMEDIATE pause.lock_tables; LEAVE attempt;
      END; END LOOP; END FOR;
      $0
      EXECUTE IMMEDIATE 'UNLOCK TABLES';\
      """;

  private static final Pattern SEQUENCE = Pattern.compile("(?m)^(CREATE SEQUENCE .*)( ENGINE.*)");
  private static final String SEQUENCE_WITHOUT_CACHE_ON_GALERA =
      """
      IF @restante_galera THEN
        $1 NOCACHE$2
      ELSE
        $0
      END IF;\
      """;

  private SchemaScript() {}

  /** Returns the script with the migrations after the number {@code from}. */
  static String of(List<MigrationFile> all, int from) throws IOException {
    return resource("template.sql")
        .replace("{olderNodes}", resource("/db/older-nodes.sql").indent(4).stripTrailing())
        .replace("{from}", Integer.toString(from))
        .replace("{last}", all.get(all.size() - 1).version())
        .replace(
            "{checksums}",
            all.stream().map(one -> Integer.toString(one.checksum())).collect(joining(",")))
        .replace(
            "{migrations}", all.stream().skip(from).map(SchemaScript::step).collect(joining("\n")));
  }

  private static String resource(String name) throws IOException {
    try (InputStream text = SchemaScript.class.getResourceAsStream(name)) {
      return new String(text.readAllBytes(), UTF_8);
    }
  }

  private static String step(MigrationFile migration) {
    String sql = String.join("\n", migration.lines());
    sql = ALTER.matcher(sql).replaceAll(ALTER_IN_A_PAUSE);
    sql = SEQUENCE.matcher(sql).replaceAll(SEQUENCE_WITHOUT_CACHE_ON_GALERA);
    return """
        -- ======== %1$s
        IF @restante_version < %2$s THEN
        %5$s
          INSERT INTO flyway_schema_history
            (installed_rank, version, description, type, script, checksum, installed_by, execution_time, success)
          SELECT COALESCE(MAX(installed_rank), 0) + 1, '%2$s', '%3$s', 'SQL',
            '%1$s', %4$s, SUBSTRING_INDEX(USER(), '@', 1), 0, TRUE
          FROM flyway_schema_history;
          SET @restante_version = %2$s;
        END IF;
        """
        .formatted(
            migration.file(),
            migration.version(),
            migration.description(),
            migration.checksum(),
            sql.replaceAll("(?m)^(?=.)", "  "));
  }
}
