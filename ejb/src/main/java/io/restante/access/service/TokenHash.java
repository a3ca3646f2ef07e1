package io.restante.access.service;

import java.util.Arrays;

/** The SHA-256 hash of a token, as a key of caches. */
public final class TokenHash {
  private final byte[] bytes;

  TokenHash(byte[] bytes) {
    this.bytes = bytes;
  }

  static TokenHash of(String token) {
    return new TokenHash(SecretToken.hash(token));
  }

  byte[] bytes() {
    return bytes.clone();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TokenHash hash && Arrays.equals(bytes, hash.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }
}
