package io.restante.queue.subqueue;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.Subqueue;
import io.restante.queue.message.SubqueueTurns;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.DELETE;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lists, checks and rebuilds all subqueues of a queue. No send or receive runs these statements.
 */
@ApplicationScoped
public class SubqueueBulkStore {
  private static final int MAX_LISTED = 100;

  /** Whether the subqueue {@code x} of the queue {@code ?1} must have a turn. */
  private static final String NEEDS_TURN =
      """
      x.ready > 0 AND (x.fairness_key <> '' AND (SELECT SUM(y.in_flight) FROM subqueue y
          WHERE y.queue_id = x.queue_id AND y.fairness_key = x.fairness_key)
        >= (SELECT max_in_flight_per_key FROM queue WHERE id = ?1)) IS NOT TRUE
      """;

  /** Selects what each place and each leased message adds to its subqueue. */
  private static final String PARTS =
      """
      SELECT fairness_key, priority, 1 AS ready, 0 AS in_flight, place
        FROM subqueue_place WHERE queue_id = ?1
      UNION ALL SELECT COALESCE(fairness_key, ''), priority, 0, 1, NULL
        FROM queue_message WHERE queue_id = ?1 AND state = 2 AND priority IS NOT NULL
      """;

  /**
   * An expression that counts the faults in the subqueues of the queue {@code ?1}: wrong counts,
   * turns and beginnings of searches. It takes the rows of {@code subqueue_place} as right.
   */
  public static final String FAULTS =
      """
      (SELECT COUNT(*) FROM (SELECT 1 FROM (
          SELECT fairness_key, priority, ready, in_flight, place, NULL AS first FROM (%1$s) a
          UNION ALL SELECT fairness_key, priority, -ready, -in_flight, NULL, first_place
            FROM subqueue WHERE queue_id = ?1) b
        GROUP BY fairness_key, priority
        HAVING SUM(ready) <> 0 OR SUM(in_flight) <> 0 OR MIN(place) < MIN(first)) c)
      + (SELECT COUNT(*) FROM subqueue x WHERE x.queue_id = ?1 AND (x.turn IS NOT NULL) <> (%2$s))
      + (SELECT COUNT(*) FROM queue_counter n WHERE n.queue_id = ?1 AND (
          COALESCE(JSON_VALUE(n.turns, '$[0]'), 0)
            <> (SELECT COUNT(*) FROM subqueue WHERE queue_id = ?1)
          OR n.next_sequence <= (SELECT MAX(turn) FROM subqueue WHERE queue_id = ?1)
          OR n.turns IS NOT NULL AND (%3$s)))
      """
          .formatted(
              PARTS,
              NEEDS_TURN,
              IntStream.range(0, SubqueueTurns.PRIORITIES)
                  .mapToObj(SubqueueBulkStore::wrongSummary)
                  .collect(Collectors.joining(" OR ")));

  private static final SqlStatement DELETE =
      new SqlStatement("DELETE FROM subqueue WHERE queue_id = ?");
  private static final SqlStatement COUNT =
      SqlStatement.numbered(
          """
          INSERT INTO subqueue (queue_id, fairness_key, priority, ready, in_flight, first_place)
            SELECT ?1, fairness_key, priority, SUM(ready), SUM(in_flight), COALESCE(MIN(place), 0)
              FROM (%s) a GROUP BY fairness_key, priority
          """
              .formatted(PARTS));
  private static final SqlStatement GIVE_TURNS =
      SqlStatement.numbered(
          """
          UPDATE (SELECT x.fairness_key, x.priority, %s AS due,
                ROW_NUMBER() OVER (ORDER BY x.fairness_key, x.priority) AS number
              FROM subqueue x WHERE x.queue_id = ?1) r
            STRAIGHT_JOIN queue_counter c ON c.queue_id = ?1
            STRAIGHT_JOIN subqueue s FORCE INDEX (PRIMARY)
              ON s.queue_id = ?1 AND s.fairness_key = r.fairness_key AND s.priority = r.priority
            SET s.turn = IF(r.due, COALESCE(s.turn, c.next_sequence + r.number - 1), NULL)
          """
              .formatted(NEEDS_TURN));
  private static final SqlStatement PRIORITIES =
      new SqlStatement(
          "SELECT priority, COUNT(*), COUNT(turn), COALESCE(MIN(turn), 0) FROM subqueue"
              + " WHERE queue_id = ? GROUP BY priority");
  private static final SqlStatement SUMMARIZE =
      new SqlStatement(
          "UPDATE queue_counter SET turns = ?, next_sequence = next_sequence + ? WHERE queue_id = ?");
  private static final SqlStatement LIST =
      new SqlStatement(
          "SELECT fairness_key, priority, ready, in_flight, COUNT(*) OVER () FROM subqueue"
              + " WHERE queue_id = ? ORDER BY ready + in_flight DESC, priority DESC, fairness_key LIMIT ?");
  private static final SqlStatement IN_FLIGHT =
      new SqlStatement(
          "SELECT COALESCE(SUM(in_flight), 0) FROM subqueue WHERE queue_id = ? AND fairness_key = ?");

  @PersistenceContext private EntityManager entities;

  /** The numbers of messages of a subqueue. */
  public record Counts(Subqueue subqueue, long ready, long inFlight) {}

  /**
   * The largest subqueues of a queue.
   *
   * @param total the number of all its subqueues
   */
  public record LargestSubqueues(List<Counts> subqueues, long total) {}

  private record Priority(int priority, long subqueues, SubqueueTurns.PriorityTurns turns) {}

  /** Returns up to 100 subqueues, the largest first. Takes no lock. */
  public LargestSubqueues largest(long queueId) {
    List<Map.Entry<Counts, Long>> rows =
        LIST.list(
            entities,
            row ->
                Map.entry(
                    new Counts(SubqueueStore.name(row), row.number(), row.number()), row.number()),
            queueId,
            MAX_LISTED);
    return new LargestSubqueues(
        rows.stream().map(Map.Entry::getKey).toList(), rows.isEmpty() ? 0 : rows.get(0).getValue());
  }

  /** Returns the number of leased messages with a fairness key. Takes no lock. */
  public long inFlight(long queueId, String fairnessKey) {
    return IN_FLIGHT.list(entities, ResultRow::number, queueId, fairnessKey).get(0);
  }

  /** Rebuilds the subqueues of a locked queue from their places and the leased messages. */
  public void rebuild(long queueId) {
    DELETE.execute(entities, queueId);
    COUNT.execute(entities, queueId);
    reviewTurns(queueId, SubqueueTurns.NONE);
  }

  /**
   * Gives and takes turns according to the stored limit of a locked queue. The other turns keep
   * their order. The caller must give the queue a new stamp.
   */
  public void reviewTurns(long queueId, SubqueueTurns before) {
    GIVE_TURNS.execute(entities, queueId);
    List<SubqueueTurns.PriorityTurns> turns = new ArrayList<>(SubqueueTurns.NONE.priorities());
    long subqueues = 0;
    for (Priority found :
        PRIORITIES.list(
            entities,
            row ->
                new Priority(
                    row.integer(),
                    row.number(),
                    new SubqueueTurns.PriorityTurns(row.number(), row.number())),
            queueId)) {
      turns.set(found.priority(), found.turns());
      subqueues += found.subqueues();
    }
    SUMMARIZE.execute(
        entities, new SubqueueTurns(subqueues, before.plain(), turns).json(), subqueues, queueId);
  }

  private static String wrongSummary(int priority) {
    String turns = "FROM subqueue WHERE queue_id = ?1 AND priority = " + priority;
    return """
        NOT JSON_VALUE(n.turns, '$[%d]') <=> (SELECT COUNT(turn) %s)
          OR JSON_VALUE(n.turns, '$[%d]') > (SELECT MIN(turn) %2$s)
        """
        .formatted(2 * priority + 2, turns, 2 * priority + 3);
  }
}
