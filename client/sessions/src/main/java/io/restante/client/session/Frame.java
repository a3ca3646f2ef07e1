package io.restante.client.session;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.UUID;

/** The bytes that the protocol encrypts: format (1 byte), logical id (16), and plaintext. */
record Frame(UUID id, byte[] plaintext) {
  private static final byte FORMAT = 1;
  private static final int HEADER_BYTES = 1 + 2 * Long.BYTES;

  static Frame parse(byte[] bytes) throws GeneralSecurityException {
    ByteBuffer header = ByteBuffer.wrap(bytes);
    if (bytes.length < HEADER_BYTES || header.get() != FORMAT) {
      throw new GeneralSecurityException("The decrypted message has an unknown format.");
    }
    return new Frame(
        new UUID(header.getLong(), header.getLong()),
        Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length));
  }

  byte[] toBytes() {
    return ByteBuffer.allocate(HEADER_BYTES + plaintext.length)
        .put(FORMAT)
        .putLong(id.getMostSignificantBits())
        .putLong(id.getLeastSignificantBits())
        .put(plaintext)
        .array();
  }
}
