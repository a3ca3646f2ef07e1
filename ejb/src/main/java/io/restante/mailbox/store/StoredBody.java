package io.restante.mailbox.store;

import io.restante.platform.keys.KeyedDigest;

/**
 * The body of an envelope as the database stores it.
 *
 * @param bytes the body, encrypted if there is a key
 * @param encryptionKey the id of the key, or null if the body is not encrypted
 * @param digest the keyed digest of the submitted body and its identity
 * @param length the size of the submitted body
 */
public record StoredBody(byte[] bytes, Long encryptionKey, KeyedDigest digest, int length) {
  static StoredBody clear(byte[] body, KeyedDigest digest) {
    return new StoredBody(body, null, digest, body.length);
  }

  /**
   * Returns the memory for this body and the submitted one, which a request holds until its end.
   */
  public long memory() {
    return encryptionKey == null ? length : (long) length + bytes.length;
  }
}
