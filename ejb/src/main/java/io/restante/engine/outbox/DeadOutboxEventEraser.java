package io.restante.engine.outbox;

import io.restante.identifier.Address;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Deletes the dead outbox events of deleted subjects, and the events with their references, which
 * have the names of the subjects. {@link StaleReferenceCleaner} then removes the references from
 * the brokers. It also deletes the reports that are not done, which have the name of their mailbox.
 * All other events have only ids, and end by themselves.
 */
@ApplicationScoped
public class DeadOutboxEventEraser {
  private static final SqlStatement FIND =
      new SqlStatement(
          """
          SELECT id FROM outbox FORCE INDEX (outbox_due)
            WHERE (event_type IN ('ACKNOWLEDGEMENT', 'REPORT', 'WEBHOOK')
                  AND due_at IS NULL AND state = 'DEAD'
                OR event_type = 'REPORT' AND due_at IS NOT NULL)
              AND subject_type = ? AND subject_id IN
                (SELECT k.id FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k)
          UNION ALL SELECT id FROM outbox FORCE INDEX (outbox_due)
            WHERE event_type = 'DEAD_LETTER' AND subject_type IN ('ack', 'webhook')
              AND CONCAT(JSON_VALUE(detail, '$.domain'), '/', JSON_VALUE(detail, '$.resource')) IN
                (SELECT k.name FROM JSON_TABLE(?, '$[*]' COLUMNS
                  (name VARCHAR(300) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k)
          LIMIT ?
          """);
  @PersistenceContext private EntityManager entities;
  @Inject private OutboxStore store;

  /**
   * Deletes one batch in the current transaction, and locks its events by ascending id.
   *
   * @param subjects the addresses of the subjects by their ids
   * @return true if no such event is left
   */
  public boolean erase(String subjectType, Map<Long, ? extends Address> subjects) {
    if (subjects.isEmpty()) {
      return true;
    }
    List<Long> found =
        FIND.list(
            entities,
            ResultRow::number,
            subjectType,
            JsonList.ofIds(subjects.keySet()),
            JsonList.of(
                subjects.values(),
                (address, json) -> json.write(address.domain() + "/" + address.resource())),
            BoundedSweep.BATCH_SIZE);
    store.delete(new TreeSet<>(found));
    return found.size() < BoundedSweep.BATCH_SIZE;
  }
}
