package io.restante.platform.format1;

import java.sql.SQLException;
import java.util.List;

/**
 * Recognizes a database of format 1 by its Flyway history. During the upgrade, it adds a failed
 * migration there, so that no node of format 1 starts.
 */
record Format1History(UpgradeConnection database) {

  /** The checksums of the released migrations 001 to 017. */
  private static final List<Integer> RELEASED =
      List.of(
          -1819415464,
          -1426108459,
          -1033208102,
          -1993826334,
          383655491,
          -2072645789,
          585104030,
          -546804800,
          90474443,
          829103289,
          -1017664804,
          2040018872,
          914961804,
          -537388140,
          -1649909959,
          971391839,
          29458913);

  /** The version of a failed migration that format 1 does not know, so that it refuses to start. */
  private static final String BARRIER = "018";

  boolean isOfFormat1() throws SQLException {
    return database.hasTable("flyway_schema_history")
        && database.exists(
            "SELECT 1 FROM flyway_schema_history WHERE script = 'V002__create_audit_record.sql'");
  }

  void requireReleased() throws SQLException {
    List<Integer> applied =
        database.list(
            "SELECT checksum FROM flyway_schema_history WHERE version <> ? AND success"
                + " ORDER BY installed_rank",
            row -> row.getInt(1),
            BARRIER);
    if (!applied.equals(RELEASED)) {
      throw new IllegalStateException(
          "This database has format 1, but not exactly the 17 migrations of the release 453e5d3."
              + " Nothing was changed. Start 453e5d3 once to complete them, or keep the build that"
              + " created the database. See UPGRADING.md.");
    }
  }

  void keepOldNodesOut() throws SQLException {
    if (!database.exists("SELECT 1 FROM flyway_schema_history WHERE version = ?", BARRIER)) {
      database.execute(
          """
          INSERT INTO flyway_schema_history (installed_rank, version, description, type, script,
              installed_by, execution_time, success)
            VALUES (1000, ?, 'upgrade to format 2', 'SQL', 'upgrade', 'restante', 0, FALSE)
          """,
          BARRIER);
    }
  }
}
