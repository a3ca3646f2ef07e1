package io.restante.platform.format1;

import java.security.MessageDigest;
import java.util.Arrays;

/**
 * The fingerprints of stored answers of format 1. They are the plain SHA-256 of a request, with its
 * maps in the order in which the caller sent them.
 *
 * <p>The upgrade cannot convert them, because the keyed digest needs the idempotency key. It
 * overwrites their first four bytes with zeros instead. A keyed digest has the id of its key there,
 * which is never 0.
 */
public final class Format1Answers {
  private static final int MARK_BYTES = Integer.BYTES;

  static final String MARK =
      "UPDATE idempotency_record t SET fingerprint = CONCAT(x'00000000', RIGHT(fingerprint, 28))"
          + " WHERE %s";

  private Format1Answers() {}

  public static boolean isOfFormat1(byte[] stored) {
    return Arrays.equals(stored, 0, MARK_BYTES, new byte[MARK_BYTES], 0, MARK_BYTES);
  }

  /** Returns true if the stored fingerprint is that of the request with this SHA-256. */
  public static boolean matches(byte[] stored, byte[] sha256) {
    byte[] marked = sha256.clone();
    Arrays.fill(marked, 0, MARK_BYTES, (byte) 0);
    return MessageDigest.isEqual(stored, marked);
  }
}
