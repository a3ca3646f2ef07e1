package io.restante.engine.resource;

import io.restante.identifier.Address;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.keys.Sha256;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Table {@code retired_sequence}: the last sequence of each deleted mailbox, topic and collection.
 * A new resource with that name continues above it. Otherwise a reader that still has a position of
 * the deleted one would skip the first items, and an old revision would match a new record. A
 * deleted domain has a row too, if it had grants.
 *
 * <p>A deletion writes the row while it has the lock of its resource. A creation locks the row
 * after it has inserted its resource, because only this insert waits for a deletion. A crash leaves
 * the resource or its row.
 */
@ApplicationScoped
public class RetiredSequenceStore {
  private static final SqlStatement RETIRE =
      new SqlStatement(
          "INSERT INTO retired_sequence (name_hash, last_sequence) VALUES (?, ?) ON DUPLICATE KEY"
              + " UPDATE last_sequence = GREATEST(last_sequence, VALUES(last_sequence))");
  private static final SqlStatement FORGET =
      new SqlStatement("DELETE FROM retired_sequence WHERE name_hash = ?");
  private static final SqlStatement FORGET_ALL =
      new SqlStatement(
          """
          DELETE r FROM JSON_TABLE(?, '$[*]' COLUMNS (hash CHAR(64) PATH '$')) k
          STRAIGHT_JOIN retired_sequence r FORCE INDEX (PRIMARY) ON r.name_hash = UNHEX(k.hash)
          """);

  /** The lock also sees a row that is newer than the snapshot of an application's transaction. */
  private static final SqlStatement LOCK =
      new SqlStatement(
          """
          SELECT k.place, r.last_sequence
          FROM JSON_TABLE(?, '$[*]' COLUMNS (place FOR ORDINALITY, hash CHAR(64) PATH '$')) k
          STRAIGHT_JOIN retired_sequence r FORCE INDEX (PRIMARY) ON r.name_hash = UNHEX(k.hash)
          FOR UPDATE
          """);

  @PersistenceContext private EntityManager entities;

  /** Records the last sequence of a locked resource that this transaction deletes. */
  public void retire(Address address, long lastSequence) {
    if (lastSequence > 0) {
      RETIRE.execute(entities, hashOf(address), lastSequence);
    }
  }

  /** Records that this transaction deletes a locked domain with its grants. */
  void retireDomain(String domain) {
    RETIRE.execute(entities, Sha256.of(domain), 0);
  }

  /** Deletes the row of an inserted domain. Returns true if {@link #retireDomain} has left one. */
  boolean forgetDomain(String domain) {
    return FORGET.execute(entities, Sha256.of(domain)) > 0;
  }

  /** Deletes the rows of names, because a guess of a name would match its hash. */
  public void forget(List<? extends Address> addresses) {
    if (!addresses.isEmpty()) {
      FORGET_ALL.execute(entities, hashesOf(addresses));
    }
  }

  /** Returns the last sequences of those new resources whose names have had one. */
  public <A extends Address> Map<A, Long> lock(List<A> inserted) {
    String hashes = hashesOf(inserted);
    return LOCK
        .list(entities, row -> Map.entry(inserted.get(row.integer() - 1), row.number()), hashes)
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static String hashesOf(List<? extends Address> addresses) {
    return JsonList.of(
        addresses, (address, json) -> json.write(HexFormat.of().formatHex(hashOf(address))));
  }

  private static byte[] hashOf(Address address) {
    return Sha256.of(address.domain() + "/" + address.resource());
  }
}
