package io.restante.scheduling.saga;

import io.restante.due.SendRefusal;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.consistency.SequencedResources;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.RowLock;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TimeIndex;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Tables {@code saga} and {@code saga_part}. A transaction locks its sagas by ascending id, before
 * it writes their parts. If two transactions insert the same saga, the second one fails and is
 * repeated.
 */
@ApplicationScoped
class SagaStore implements SequencedResources {
  private static final String PARTS_OF_IDS =
      " FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k"
          + " STRAIGHT_JOIN saga_part p FORCE INDEX (PRIMARY) ON p.saga_id = k.id";
  private static final String PART =
      "p.saga_id, p.number, p.recorded_at, p.step, p.runs_as, p.content_bytes, p.digest";
  private static final String CHANGING =
      "revision = ?, state = ?, changed_at = ?, finished_at = ?, deadline_at = ?,"
          + " deadline_revision = ?, target = ?, content_bytes = ?, due_at = ?, refusal = ?,"
          + " refused_at = ?";
  private static final RowLock<SagaRow> LOCK =
      new RowLock<>(SagaRow.COLUMNS, "saga r", "r.id", "", SagaRow::read);
  private static final SqlStatement STEPS =
      new SqlStatement(
          "SELECT " + PART + ", NULL, NULL" + PARTS_OF_IDS + " WHERE p.step IS NOT NULL");
  private static final SqlStatement FIND =
      new SqlStatement(
          "SELECT "
              + SagaRow.COLUMNS
              + ", "
              + PART
              + ", IF(p.number BETWEEN ? AND ?, p.encryption_key, NULL),"
              + " IF(p.number BETWEEN ? AND ?, p.content, NULL)"
              + " FROM saga r JOIN saga_part p ON p.saga_id = r.id WHERE r.id = ? ORDER BY p.number");
  private static final BulkInsert<NewSaga> INSERT =
      new BulkInsert<>(
          "INSERT INTO saga SET " + CHANGING + ", id = ?, name = ?, domain_id = ?",
          SagaStore::bindNew);
  private static final BulkInsert<SagaRow> UPDATE =
      new BulkInsert<>("UPDATE saga SET " + CHANGING + " WHERE id = ?", SagaStore::bind);
  private static final BulkInsert<SagaPart> STORE_PARTS =
      BulkInsert.into(
              "saga_part",
              List.of(
                  "saga_id",
                  "number",
                  "recorded_at",
                  "step",
                  "runs_as",
                  "content_bytes",
                  "digest",
                  "encryption_key",
                  "content"),
              SagaStore::bindPart)
          .orUpdate(
              "recorded_at", "runs_as", "content_bytes", "digest", "encryption_key", "content");
  private static final SqlStatement DELETE_DEADLINES =
      new SqlStatement("DELETE p" + PARTS_OF_IDS + " AND p.number = " + SagaPart.DEADLINE);
  private static final SqlStatement REPLACE_CONTENT =
      new SqlStatement(
          "UPDATE saga_part SET encryption_key = ?, content = ? WHERE saga_id = ? AND number = ?");
  private static final SqlStatement SKIP =
      new SqlStatement("UPDATE saga SET revision = revision + ? WHERE finished_at IS NULL");
  static final TimeIndex FINISHED = TimeIndex.of("saga", "saga_finished", "finished_at");

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;

  /** A saga with its parts in their order, as one statement has read them. */
  record WithParts(SagaRow row, List<SagaPart> parts) {}

  /** A saga that is not stored yet. */
  record NewSaga(SagaRow row, long domainId) {}

  List<SagaRow> lock(SortedSet<Long> ids, boolean waiting) {
    return LOCK.lock(entities, ids, waiting);
  }

  List<Long> existing(Collection<Long> ids) {
    return LOCK.existing(entities, ids);
  }

  /** Returns sagas, read without a lock. */
  List<SagaRow> rows(Collection<Long> ids) {
    return LOCK.read(entities, ids);
  }

  /**
   * Returns a saga, read without a lock. Only the parts from {@code first} to {@code last} have
   * their content.
   */
  Optional<WithParts> find(long id, int first, int last) {
    List<Map.Entry<SagaRow, SagaPart>> rows =
        FIND.list(
            entities,
            row -> Map.entry(SagaRow.read(row), SagaPart.read(row)),
            first,
            last,
            first,
            last,
            id);
    return rows.stream()
        .findFirst()
        .map(any -> new WithParts(any.getKey(), rows.stream().map(Map.Entry::getValue).toList()));
  }

  /** Returns the steps of sagas, without their content. */
  List<SagaPart> steps(Collection<Long> ids) {
    return ids.isEmpty() ? List.of() : STEPS.list(entities, SagaPart::read, JsonList.ofIds(ids));
  }

  void store(Collection<NewSaga> begun, Collection<SagaRow> changed, Collection<SagaPart> parts) {
    INSERT.run(entities, begun);
    UPDATE.run(entities, changed);
    STORE_PARTS.run(entities, parts);
  }

  /** Deletes the items of the deadlines of sagas. */
  void deleteDeadlines(Collection<Long> ids) {
    if (!ids.isEmpty()) {
      DELETE_DEADLINES.execute(entities, JsonList.ofIds(ids));
    }
  }

  void replaceContent(SagaPart.Key part, EncryptedBody content) {
    REPLACE_CONTENT.execute(
        entities, content.encryptionKey(), content.bytes(), part.sagaId(), part.number());
  }

  /** Deletes final sagas with their parts. Returns how many. */
  int prune(Instant finishedUntil, int limit) {
    return oldestEntries.delete(FINISHED, finishedUntil, limit);
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.SAGA;
  }

  @Override
  public int skipSequences(long skipped) {
    return SKIP.execute(entities, skipped);
  }

  private static void bindNew(NewSaga saga, PreparedStatement row) throws SQLException {
    bind(saga.row(), row);
    row.setString(13, saga.row().address().saga());
    row.setLong(14, saga.domainId());
  }

  private static void bind(SagaRow saga, PreparedStatement row) throws SQLException {
    SagaRow.Deadline deadline = saga.deadline();
    SendRefusal refusal = saga.refusal();
    SqlStatement.bound(
        row,
        saga.revision(),
        saga.state().name(),
        saga.changedAt(),
        saga.state().isFinal() ? saga.changedAt() : null,
        deadline.at(),
        deadline.revision(),
        deadline.target(),
        deadline.bytes(),
        saga.dueAt(),
        refusal == null ? null : refusal.code().name(),
        refusal == null ? null : refusal.since(),
        saga.id());
  }

  private static void bindPart(SagaPart part, PreparedStatement row) throws SQLException {
    SqlStatement.bound(
        row,
        part.key().sagaId(),
        part.key().number(),
        part.recordedAt(),
        part.step(),
        part.runsAs().principalId(),
        part.bytes(),
        part.digest(),
        part.content().encryptionKey(),
        part.content().bytes());
  }
}
