package io.restante.engine.consistency;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TableReader;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Runs the hourly {@link ConsistencyCheck} within a budget. It compares the newest resources of
 * each kind at once, and the older ones in small steps. The position is only in memory, so after a
 * restart the next hourly run begins again.
 */
@ApplicationScoped
class PeriodicCheck {
  private static final Logger LOG = Logger.getLogger("io.restante.consistency.ConsistencyTasks");

  private static final int COMPARED_AT_ONCE = 1_000;
  private static final int COMPARED_IN_A_STEP = 20;
  private static final int PROVEN_IN_A_STEP = 2_000;

  /** A resource can have any number of rows. So a step of one second delays the next by 20. */
  private static final int DELAY_FACTOR = 20;

  private static final String NEWEST = "SELECT %2$s FROM %1$s ORDER BY %2$s DESC LIMIT ?";
  private static final String NEXT =
      "SELECT c.%2$s, %3$s FROM %1$s c FORCE INDEX (PRIMARY)"
          + " WHERE c.%2$s > ? AND c.%2$s <= ? ORDER BY c.%2$s LIMIT ?";

  @Inject @Any private Instance<CountStore<?>> kinds;
  @Inject private ConsistencyCheck check;
  @Inject private TableReader reader;
  @Inject private Ticker ticker;

  private final Deque<Range> remaining = new ArrayDeque<>();
  private long nextStep;

  private record Range(CountStore<?> kind, long after, long last) {}

  private record Candidate(long id, boolean isConsistent) {}

  /** Compares the newest resources. Begins a pass over the others, unless one is running. */
  void begin() {
    List<Range> older = new ArrayList<>();
    for (CountStore<?> kind : kinds) {
      CountStore.Tables tables = kind.tables();
      List<Long> ids =
          reader.list(
              new SqlStatement(NEWEST.formatted(tables.counters(), tables.key())),
              ResultRow::number,
              COMPARED_AT_ONCE + 1);
      compare(kind, ids.stream().limit(COMPARED_AT_ONCE).toList());
      if (ids.size() > COMPARED_AT_ONCE) {
        older.add(new Range(kind, 0, ids.get(COMPARED_AT_ONCE)));
      }
    }
    beginPass(older);
  }

  private synchronized void beginPass(List<Range> older) {
    if (older.isEmpty()) {
      remaining.clear();
      check.noteEnd();
    } else if (remaining.isEmpty()) {
      remaining.addAll(older);
      nextStep = ticker.nanos();
    }
  }

  /**
   * Continues the pass. The kinds take turns, and a step that fails is repeated in its next turn.
   */
  synchronized void step() {
    if (remaining.isEmpty() || ticker.nanos() - nextStep < 0) {
      return;
    }
    long begun = System.nanoTime();
    Range range = remaining.remove();
    try {
      range = new Range(range.kind(), compareNext(range), range.last());
    } finally {
      if (range.after() < range.last()) {
        remaining.add(range);
      }
      nextStep = ticker.nanos() + DELAY_FACTOR * (System.nanoTime() - begun);
    }
    if (remaining.isEmpty()) {
      check.noteEnd();
    }
  }

  /** Returns the id up to which the range is checked. */
  private long compareNext(Range range) {
    CountStore.Tables tables = range.kind().tables();
    Optional<String> proof = range.kind().provenConsistent();
    List<Candidate> read =
        reader.list(
            new SqlStatement(
                NEXT.formatted(tables.counters(), tables.key(), proof.orElse("FALSE"))),
            row -> new Candidate(row.number(), row.flag()),
            range.after(),
            range.last(),
            proof.isPresent() ? PROVEN_IN_A_STEP : COMPARED_IN_A_STEP);
    List<Long> ids =
        read.stream()
            .filter(each -> !each.isConsistent())
            .map(Candidate::id)
            .limit(COMPARED_IN_A_STEP)
            .toList();
    compare(range.kind(), ids);
    if (ids.size() == COMPARED_IN_A_STEP) {
      return ids.get(ids.size() - 1);
    }
    return read.isEmpty() ? range.last() : read.get(read.size() - 1).id();
  }

  private void compare(CountStore<?> kind, List<Long> ids) {
    long found = ids.stream().filter(id -> check.findsFault(kind, id)).count();
    if (found > 0) {
      LOG.errorf(
          "The %s check found %d resources whose counters do not match their rows, or that miss"
              + " bodies. POST /admin/check lists them, and shows which need a repair.",
          kind.kind().label(), found);
    }
  }
}
