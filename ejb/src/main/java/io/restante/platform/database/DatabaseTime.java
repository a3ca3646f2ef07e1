package io.restante.platform.database;

import jakarta.persistence.EntityManager;
import java.time.Instant;

/** Reads the time of the database, which is the same for all nodes. */
public final class DatabaseTime {
  private static final SqlStatement NOW = new SqlStatement("SELECT UTC_TIMESTAMP(3)");

  private DatabaseTime() {}

  public static Instant read(EntityManager entities) {
    return NOW.list(entities, ResultRow::instant).get(0);
  }
}
