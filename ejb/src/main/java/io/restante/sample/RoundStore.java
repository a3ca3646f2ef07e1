package io.restante.sample;

import io.restante.database.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Optional;

/** Table {@code sample_round}. Its one row is the lock of all other tables of samples. */
@ApplicationScoped
class RoundStore {
  private static final String SELECT =
      "SELECT first_at, last_at, comparable FROM sample_round WHERE slot = 1";
  private static final Sql READ = new Sql(SELECT);
  private static final Sql LOCK = new Sql(SELECT + " FOR UPDATE SKIP LOCKED");
  private static final Sql CREATE =
      new Sql("INSERT IGNORE INTO sample_round (slot, comparable) VALUES (1, FALSE)");
  private static final Sql SAVE =
      new Sql(
          "UPDATE sample_round SET first_at = ?, last_at = ?, comparable = TRUE WHERE slot = 1");
  private static final Sql FORGET =
      new Sql("UPDATE sample_round SET comparable = FALSE WHERE slot = 1");

  @PersistenceContext private EntityManager entities;

  /** Returns the last round, read without a lock. */
  Round read() {
    return first(READ).orElse(Round.NONE);
  }

  /** Locks the row. Returns nothing if another transaction has locked it. */
  Optional<Round> lockIfFree() {
    if (first(READ).isEmpty()) {
      CREATE.execute(entities);
    }
    return first(LOCK);
  }

  void save(Round round) {
    SAVE.execute(entities, round.firstAt(), round.lastAt());
  }

  /** Makes the next round ignore the growth of counters. Waits for a running round. */
  void forgetGrowth() {
    FORGET.execute(entities);
  }

  private Optional<Round> first(Sql select) {
    return select
        .list(entities, row -> new Round(row.instant(), row.instant(), row.flag()))
        .stream()
        .findFirst();
  }
}
