package io.restante.delivery.transfer;

import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds the forwards whose messages return to their queue. It follows the forwards of this
 * installation by their keys, without locks, and cannot see a loop through a peer.
 *
 * <p>A warning names no other queue, because the caller may have no grant on it.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class ForwardLoops {
  /** Ends the search from a queue that leads into a loop, but is no part of it. */
  private static final int MAX_LENGTH = 32;

  private static final SqlStatement LOOPS =
      new SqlStatement(
          """
          WITH RECURSIVE walk (name, first_id, last_id, hops) AS (
            SELECT q.name, q.id, q.id, 0 FROM JSON_TABLE(?, '$[*]' COLUMNS (
                name VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
              STRAIGHT_JOIN domain d ON d.name = ?
              STRAIGHT_JOIN queue q FORCE INDEX (queue_name) ON q.domain_id = d.id AND q.name = k.name
            UNION ALL
            SELECT w.name, w.first_id, q.id, w.hops + 1 FROM walk w
              STRAIGHT_JOIN queue_forward f ON f.queue_id = w.last_id AND f.peer IS NULL
              STRAIGHT_JOIN domain d ON d.name = f.domain
              STRAIGHT_JOIN queue q FORCE INDEX (queue_name) ON q.domain_id = d.id AND q.name = f.queue
              WHERE w.hops < ? AND (w.hops = 0 OR w.last_id <> w.first_id))
          SELECT name, hops FROM walk WHERE hops > 0 AND last_id = first_id
          """);

  @PersistenceContext private EntityManager entities;

  /** Returns the warnings of those queues of a domain that are in a loop. Checks no grant. */
  public Map<String, List<String>> warnings(String domain, List<String> queues) {
    return LOOPS
        .list(
            entities,
            row -> Map.entry(row.text(), List.of(warning(row.number()))),
            JsonList.of(queues, (name, json) -> json.write(name)),
            domain,
            MAX_LENGTH)
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static String warning(long length) {
    return "This forward is in a loop of %d forwards, so its messages return and become dead letters. Change or delete one of the forwards."
        .formatted(length);
  }
}
