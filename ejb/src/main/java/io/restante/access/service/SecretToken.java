package io.restante.access.service;

import io.restante.platform.keys.Sha256;
import java.security.SecureRandom;
import java.util.Base64;

/** Creates and hashes tokens. A token is {@code rst_} and 256 random bits. */
final class SecretToken {
  static final String PREFIX = "rst_";
  private static final int BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private SecretToken() {}

  static String generate() {
    byte[] secret = new byte[BYTES];
    RANDOM.nextBytes(secret);
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
  }

  static byte[] hash(String token) {
    return Sha256.of(token);
  }
}
