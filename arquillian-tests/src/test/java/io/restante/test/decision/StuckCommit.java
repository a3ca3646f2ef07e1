package io.restante.test.decision;

import io.restante.test.harness.TestServer;
import io.restante.test.jms.Application;
import io.restante.test.queue.RestQueue;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A prepared commit on the shared server whose datasource no node has. Its time is in the future,
 * so it causes no finding in other tests.
 */
public final class StuckCommit {
  private static final long MILLIS = 9_000_000_000_000L;
  private static final AtomicLong NONCES = new AtomicLong();

  private StuckCommit() {}

  /** Replaces the last such commit, and returns the id of the new one. */
  public static String store() {
    delete();
    return storeAt(Instant.ofEpochMilli(MILLIS));
  }

  /** Stores such a commit with another time. The caller must end it. */
  public static String storeAt(Instant time) {
    long nonce = NONCES.incrementAndGet();
    ShopDatabase.column(
        TestServer::openDatabase,
        """
        INSERT INTO prepared_part (millis, nonce, part, origin, kind, resource_id, pinned, body_bytes, facts)
        VALUES (%d, %d, 0, '["java:/<b>Gone</b>", "x", "node1"]', 'QUEUE', 0, 1, 0, '["1"]')
        """
            .formatted(time.toEpochMilli(), nonce));
    return "%014d%016x".formatted(time.toEpochMilli(), nonce);
  }

  public static void delete() {
    ShopDatabase.column(
        TestServer::openDatabase, "DELETE FROM prepared_part WHERE millis = " + MILLIS);
  }

  /** Leaves a real commit in doubt on any server, which sends a text to a queue. Returns its id. */
  public static String sending(Host host, Path directory, RestQueue target, String text) {
    try (host) {
      Ledger ledger =
          new Ledger(
              host.datasource("Lost", "jdbc:h2:" + directory.resolve("lost"), "sa", "sa"),
              Map.of());
      ledger.commit("sql Lost " + Ledger.table("h2"));
      Ledger.Held held = ledger.hold("sql Lost SELECT 1;send " + target.name() + " " + text);
      ledger.commit("sql Lost DELETE FROM restante_decision WHERE id = '0'");
      held.abort();
      return Application.patiently()
          .until(host::commits, all -> !all.isEmpty())
          .get(0)
          .required("id")
          .asText();
    }
  }
}
