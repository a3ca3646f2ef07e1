package io.restante.installation.upgrade;

import io.restante.platform.database.DatabaseTime;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/**
 * Table {@code admitted_build}, to which each row of {@code node} refers. A node that inserts its
 * row waits for {@link #lock}. A node that takes over a row of its build waits for {@link
 * #lockNodesBefore}.
 */
@ApplicationScoped
class AdmittedBuildStore {
  private static final SqlStatement READ =
      new SqlStatement(
          "SELECT last_migration, version, heartbeats, silent_since, checked_at"
              + " FROM admitted_build ORDER BY last_migration");
  private static final SqlStatement LOCK = new SqlStatement(READ.text() + " FOR UPDATE");
  private static final SqlStatement INSERT =
      new SqlStatement("INSERT IGNORE INTO admitted_build (last_migration, version) VALUES (?, ?)");
  private static final SqlStatement UPDATE =
      new SqlStatement(
          "UPDATE admitted_build SET heartbeats = ?, silent_since = ?, checked_at = ?"
              + " WHERE last_migration = ?");
  private static final SqlStatement DELETE =
      new SqlStatement("DELETE FROM admitted_build WHERE last_migration < ?");
  private static final SqlStatement NODES =
      new SqlStatement(
          """
          SELECT name, CRC32(CONCAT(instance, seen_at)),
            (health_instance = instance AND status = 'STOPPED') IS TRUE
          FROM node WHERE (version_instance = instance AND schema_version >= ?) IS NOT TRUE
          ORDER BY name
          """);
  private static final SqlStatement LOCK_NODES = new SqlStatement(NODES.text() + " FOR UPDATE");

  @PersistenceContext private EntityManager entities;

  /**
   * @param silence null until a node of a later build has checked it
   */
  record AdmittedBuild(int lastMigration, String version, HeartbeatSilence silence) {}

  /**
   * @param heartbeat a checksum that changes with each heartbeat
   */
  record EarlierNode(String name, long heartbeat, boolean hasStopped) {}

  /** Returns all builds, the earliest first. Takes no lock. */
  List<AdmittedBuild> read() {
    return READ.list(entities, AdmittedBuildStore::build);
  }

  List<AdmittedBuild> lock() {
    return LOCK.list(entities, AdmittedBuildStore::build);
  }

  void admit(int lastMigration, String version) {
    INSERT.execute(entities, lastMigration, version);
  }

  void update(int lastMigration, HeartbeatSilence silence) {
    UPDATE.execute(
        entities, silence.heartbeats(), silence.since(), silence.checkedAt(), lastMigration);
  }

  /** Deletes the builds that lack a migration. The database also deletes their nodes. */
  void barBefore(int migration) {
    DELETE.execute(entities, migration);
  }

  /** Returns the nodes that lack a migration, also silent and stopped ones. Takes no lock. */
  List<EarlierNode> nodesBefore(int migration) {
    return NODES.list(entities, AdmittedBuildStore::node, migration);
  }

  List<EarlierNode> lockNodesBefore(int migration) {
    return LOCK_NODES.list(entities, AdmittedBuildStore::node, migration);
  }

  Instant databaseTime() {
    return DatabaseTime.read(entities);
  }

  private static EarlierNode node(ResultRow row) throws SQLException {
    return new EarlierNode(row.text(), row.number(), row.flag());
  }

  private static AdmittedBuild build(ResultRow row) throws SQLException {
    int lastMigration = row.integer();
    String version = row.text();
    HeartbeatSilence silence = new HeartbeatSilence(row.number(), row.instant(), row.instant());
    return new AdmittedBuild(lastMigration, version, silence.since() == null ? null : silence);
  }
}
