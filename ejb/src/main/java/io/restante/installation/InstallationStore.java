package io.restante.installation;

import io.restante.platform.database.DatabaseTime;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.dispatch.DispatchState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** Table {@code installation}, which has one row after the first start of a node. */
@ApplicationScoped
class InstallationStore {
  private static final SqlStatement READ =
      new SqlStatement(
          "SELECT id, beat, dispatch, dispatch_since FROM installation WHERE slot = 1");
  private static final SqlStatement LOCK = new SqlStatement(READ.text() + " FOR UPDATE");
  private static final SqlStatement INSERT =
      new SqlStatement(
          "INSERT INTO installation (slot, id, beat, dispatch, dispatch_since)"
              + " VALUES (1, ?, 0, 'RUNNING', ?) ON DUPLICATE KEY UPDATE slot = slot");
  private static final SqlStatement UPDATE =
      new SqlStatement(
          "UPDATE installation SET beat = ?, dispatch = ?, dispatch_since = ? WHERE slot = 1");
  private static final SqlStatement WAITING =
      new SqlStatement(
          """
          SELECT (SELECT COUNT(*) FROM saga WHERE state = 'RUNNING' AND deadline_at <= ?),
                 (SELECT COUNT(*) FROM schedule WHERE due_at <= ?),
                 (SELECT COUNT(*) FROM queue_forward) + (SELECT COUNT(*) FROM mailbox_forward),
                 (SELECT COUNT(*) FROM push)
          """);

  @PersistenceContext private EntityManager entities;

  Optional<InstallationRow> read() {
    return READ.list(entities, InstallationStore::row).stream().findFirst();
  }

  /** Locks the row. Inserts it first if it is missing. */
  InstallationRow lock(Instant now) {
    return LOCK.list(entities, InstallationStore::row).stream()
        .findFirst()
        .orElseGet(
            () -> {
              INSERT.execute(entities, UUID.randomUUID().toString(), now);
              return LOCK.list(entities, InstallationStore::row).get(0);
            });
  }

  void update(InstallationRow row) {
    UPDATE.execute(entities, row.beat(), row.dispatch().name(), row.since());
  }

  /** Returns the time of the database, which is the same for all nodes. */
  Instant databaseTime() {
    return DatabaseTime.read(entities);
  }

  /** Counts the work that a resume would start. Takes no locks. */
  DispatchStatus status(InstallationRow row, Instant now) {
    return WAITING
        .list(
            entities,
            counts ->
                new DispatchStatus(
                    row.dispatch(),
                    row.since(),
                    new DispatchStatus.Overdue(counts.number(), counts.number()),
                    counts.number(),
                    counts.number()),
            now,
            now)
        .get(0);
  }

  private static InstallationRow row(ResultRow row) throws SQLException {
    return new InstallationRow(
        row.text(), row.number(), DispatchState.valueOf(row.text()), row.instant());
  }
}
