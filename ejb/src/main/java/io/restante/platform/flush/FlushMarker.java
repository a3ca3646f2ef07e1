package io.restante.platform.flush;

import io.restante.platform.database.SqlStatement;
import jakarta.persistence.EntityManager;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Makes the commit of a transaction flush the log, which InnoDB does only if a row has changed. So
 * the answer to a write that changes nothing, such as a duplicate, survives a crash.
 */
public final class FlushMarker {
  private static final SqlStatement INSERT =
      new SqlStatement("INSERT INTO flush_marker (id, number) VALUES (?, 0)");
  private static final SqlStatement DELETE =
      new SqlStatement("DELETE FROM flush_marker WHERE id = ?");

  private FlushMarker() {}

  /** Inserts and deletes a row. Its key is random, so no other transaction waits for its lock. */
  public static void write(EntityManager entities) {
    long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    INSERT.execute(entities, id);
    DELETE.execute(entities, id);
  }
}
