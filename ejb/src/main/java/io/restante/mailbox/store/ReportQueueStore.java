package io.restante.mailbox.store;

import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Collection;
import java.util.List;

/** Reads from table {@code queue} whether the queues of {@code reportTo} exist. Takes no lock. */
@ApplicationScoped
public class ReportQueueStore {

  private static final SqlStatement EXISTING =
      new SqlStatement(
          "SELECT q.id FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k"
              + " STRAIGHT_JOIN queue q ON q.id = k.id");

  @PersistenceContext private EntityManager entities;

  public List<Long> existing(Collection<Long> ids) {
    return EXISTING.list(entities, ResultRow::number, JsonList.ofIds(ids));
  }
}
