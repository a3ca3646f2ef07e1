package io.restante.monitoring.sample;

import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Optional;

/** Table {@code sample_round}. Its one row is the lock of all other tables of samples. */
@ApplicationScoped
class SamplingRoundStore {
  private static final String SELECT =
      "SELECT first_at, last_at, comparable FROM sample_round WHERE slot = 1";
  private static final SqlStatement READ = new SqlStatement(SELECT);
  private static final SqlStatement LOCK = new SqlStatement(SELECT + " FOR UPDATE SKIP LOCKED");
  private static final SqlStatement CREATE =
      new SqlStatement("INSERT IGNORE INTO sample_round (slot, comparable) VALUES (1, FALSE)");
  private static final SqlStatement SAVE =
      new SqlStatement(
          "UPDATE sample_round SET first_at = ?, last_at = ?, comparable = TRUE WHERE slot = 1");
  private static final SqlStatement FORGET =
      new SqlStatement("UPDATE sample_round SET comparable = FALSE WHERE slot = 1");

  @PersistenceContext private EntityManager entities;

  /** Returns the last round, read without a lock. */
  SamplingRound read() {
    return first(READ).orElse(SamplingRound.NONE);
  }

  /** Locks the row. Returns nothing if another transaction has locked it. */
  Optional<SamplingRound> lockIfFree() {
    if (first(READ).isEmpty()) {
      CREATE.execute(entities);
    }
    return first(LOCK);
  }

  void save(SamplingRound round) {
    SAVE.execute(entities, round.firstAt(), round.lastAt());
  }

  /** Makes the next round ignore the growth of counters. Waits for a running round. */
  void forgetGrowth() {
    FORGET.execute(entities);
  }

  private Optional<SamplingRound> first(SqlStatement select) {
    return select
        .list(entities, row -> new SamplingRound(row.instant(), row.instant(), row.flag()))
        .stream()
        .findFirst();
  }
}
