package io.restante.engine.idempotency;

import io.restante.platform.keys.Sha256;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A principal or a mailbox whose erasure deletes a stored answer. An answer can have several
 * owners. It stores only their hashes.
 */
public record AnswerOwner(long hash) {
  public static AnswerOwner principal(String principalId) {
    return of("principal\n" + principalId);
  }

  /** Returns the owner for the request that creates a principal, which cannot name its id. */
  public static AnswerOwner principalNamed(String name) {
    return of("name\n" + name);
  }

  public static AnswerOwner mailbox(String domain, String name) {
    return of("mailbox\n" + domain + "\n" + name);
  }

  private static AnswerOwner of(String text) {
    return new AnswerOwner(ByteBuffer.wrap(Sha256.of(text)).getLong());
  }

  /** Returns the stored form. The column has room for 128 owners. */
  static byte[] encode(List<AnswerOwner> owners) {
    ByteBuffer column = ByteBuffer.allocate(owners.size() * Long.BYTES);
    owners.forEach(owner -> column.putLong(owner.hash()));
    return column.array();
  }

  /**
   * Returns those owners of the stored form that are wanted.
   *
   * @param column null if an earlier build has stored the answer
   */
  static List<AnswerOwner> among(byte[] column, Set<AnswerOwner> wanted) {
    if (column == null) {
      return List.of();
    }
    List<AnswerOwner> found = new ArrayList<>();
    ByteBuffer hashes = ByteBuffer.wrap(column);
    while (hashes.remaining() >= Long.BYTES) {
      AnswerOwner owner = new AnswerOwner(hashes.getLong());
      if (wanted.contains(owner)) {
        found.add(owner);
      }
    }
    return List.copyOf(found);
  }
}
