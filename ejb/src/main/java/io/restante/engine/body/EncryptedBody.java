package io.restante.engine.body;

import io.restante.platform.database.ResultRow;
import io.restante.platform.keys.KeyRing;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An encrypted body, as a row has it. It can be decrypted only for its purpose, which names the
 * row.
 *
 * @param encryptionKey the id of the key in its row
 */
public record EncryptedBody(long encryptionKey, byte[] bytes) {
  public static EncryptedBody encrypt(KeyRing keys, byte[] body, String purpose) {
    byte[] encrypted = keys.encrypt(body, purpose);
    return new EncryptedBody(KeyRing.encryptionKey(encrypted).orElseThrow(), encrypted);
  }

  /** Reads a body from the next two columns of a row. Returns null if there is none. */
  public static EncryptedBody of(ResultRow row) throws SQLException {
    Long key = row.numberOrNull();
    byte[] bytes = row.bytes();
    return key == null ? null : new EncryptedBody(key, bytes);
  }

  /**
   * Returns the body, or nothing if it is damaged: it was changed, or it belongs to another row.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node lacks its key
   */
  public Optional<byte[]> decrypt(KeyRing keys, String purpose) {
    return keys.decrypt(bytes, encryptionKey, purpose);
  }

  /**
   * Encrypts the body with the current key, and stores it. Returns its size, or 0 if it is damaged.
   */
  public int encryptAgain(KeyRing keys, String purpose, Consumer<EncryptedBody> store) {
    Optional<EncryptedBody> again =
        decrypt(keys, purpose).map(clear -> encrypt(keys, clear, purpose));
    again.ifPresent(store);
    return again.map(body -> body.bytes.length).orElse(0);
  }
}
