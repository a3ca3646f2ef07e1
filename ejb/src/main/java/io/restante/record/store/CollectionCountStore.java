package io.restante.record.store;

import io.restante.engine.consistency.CountStore;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.record.CollectionAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.Optional;

/** The comparison of the counters in table {@code collection} with the rows of {@code record}. */
@ApplicationScoped
class CollectionCountStore extends CountStore<CollectionTotals> {

  /** A record is misplaced if the search for expired records would not find it. */
  private static final SqlStatement COUNT =
      SqlStatement.numbered(
          """
          SELECT d.name, c.name, c.inconsistent_since,
            c.record_count, c.record_bytes, c.next_revision,
            COUNT(r.revision), COALESCE(SUM(LENGTH(r.record_key) + r.value_bytes), 0),
            COALESCE(MAX(r.revision), 0) + 1,
            COUNT(r.expires_at) - COALESCE(SUM(r.expires_at >= c.first_expiry), 0), 0, 0, COUNT(r.revision)
            FROM collection c JOIN domain d ON d.id = c.domain_id
              LEFT JOIN record r ON r.collection_id = c.id
            WHERE c.id = ?1 GROUP BY c.id
          """);

  private static final SqlStatement REPAIR =
      new SqlStatement(
          """
          UPDATE collection SET record_count = ?, record_bytes = ?, next_revision = ?,
              first_expiry = (SELECT MIN(expires_at) FROM record WHERE collection_id = ?),
              inconsistent_since = NULL
            WHERE id = ?
          """);
  private static final SqlStatement SKIP =
      new SqlStatement("UPDATE collection SET next_revision = next_revision + ?");

  @Inject private CollectionStore store;

  @Override
  protected Tables tables() {
    return new Tables(ResourceKind.COLLECTION, "collection r", "r.id", "collection", "id", COUNT);
  }

  @Override
  public Optional<Long> find(String domain, String name) {
    return store.find(new CollectionAddress(domain, name)).map(CollectionRow::id);
  }

  @Override
  public boolean lock(long id) {
    return store.lock(id).isPresent();
  }

  @Override
  public void repair(long id, CollectionTotals totals) {
    REPAIR.execute(
        entities, totals.recordCount(), totals.recordBytes(), totals.nextRevision(), id, id);
  }

  @Override
  public int skipSequences(long skipped) {
    return SKIP.execute(entities, skipped);
  }

  @Override
  protected CollectionTotals totals(ResultRow row) throws SQLException {
    return CollectionTotals.read(row);
  }
}
