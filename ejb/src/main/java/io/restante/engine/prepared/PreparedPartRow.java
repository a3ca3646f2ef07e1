package io.restante.engine.prepared;

import io.restante.engine.resource.ResourceId;
import io.restante.platform.database.ResultRow;
import io.restante.platform.keys.KeyRing;
import java.sql.SQLException;
import java.util.Optional;

/**
 * One send or acknowledgement of a {@linkplain PreparedCommit prepared commit}, as it is stored.
 *
 * @param pinned the sequence or position of an acknowledged message, or null for a send
 * @param itemId the id that a send takes in its resource, or null
 * @param bytes the size of a send, as quotas count it
 */
public record PreparedPartRow(
    ResourceId resource, Long pinned, String itemId, int bytes, RecoveryFacts facts, Body body) {

  /**
   * The body of a send, as its resource will store it.
   *
   * @param encryptionKey null if it is not encrypted
   */
  public record Body(String purpose, Long encryptionKey, byte[] bytes) {
    private static final Body NONE = new Body(null, null, null);

    /** Returns the body with the current key, or nothing if it is damaged or not encrypted. */
    Optional<Body> encryptedAgain(KeyRing keys) {
      return Optional.ofNullable(encryptionKey)
          .flatMap(key -> keys.decrypt(bytes, key, purpose))
          .map(
              clear ->
                  new Body(purpose, keys.primaryEncryptionKey(), keys.encrypt(clear, purpose)));
    }

    static Body read(ResultRow row) throws SQLException {
      return new Body(row.text(), row.numberOrNull(), row.bytes());
    }
  }

  public static PreparedPartRow ofPin(ResourceId source, long pinned, long fence) {
    return new PreparedPartRow(source, pinned, null, 0, RecoveryFacts.of(fence), Body.NONE);
  }

  /** Returns the fence of a pin. */
  public long fence() {
    return facts.get(0, Long::valueOf);
  }
}
