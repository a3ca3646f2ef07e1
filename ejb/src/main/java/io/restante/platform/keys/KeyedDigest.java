package io.restante.platform.keys;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A keyed hash of a body or a request. Without the key file, a short body cannot be found by
 * hashing all possible ones.
 *
 * <p>A stored digest has 32 bytes: the id of its hashing key and 28 bytes of an HMAC-SHA-256. A
 * short one has 8 bytes of it. This class has one for each hashing key, so that it recognizes
 * digests that a node with another primary key has stored.
 */
public final class KeyedDigest {
  static final int BYTES = 32;

  /** The length of {@link KeyRing#shortDigest}. */
  static final int SHORT_BYTES = 12;

  static final int ID_BYTES = Integer.BYTES;

  /** The digest of a row that has nothing to compare. No key has the id 0. */
  public static final KeyedDigest NONE = new KeyedDigest(List.of(new byte[BYTES]));

  private final List<byte[]> digests;

  /**
   * @param digests one for each hashing key, the primary key first
   */
  KeyedDigest(List<byte[]> digests) {
    this.digests = digests;
  }

  /** Returns a digest that a row has. It recognizes only digests with the same hashing key. */
  public static KeyedDigest stored(byte[] digest) {
    return new KeyedDigest(List.of(digest));
  }

  /** Returns the digest that is stored. It is made with the primary key. */
  public byte[] toBytes() {
    return digests.get(0).clone();
  }

  /**
   * Returns false if the stored digest is that of another content. If its key was removed from the
   * key file, the digests cannot be compared, and the result is true.
   */
  public boolean matches(byte[] stored) {
    return withKeyOf(stored).allMatch(digest -> MessageDigest.isEqual(digest, stored));
  }

  /**
   * Returns true if the stored digest is that of the same content. If its key was removed from the
   * key file, the digests cannot be compared, and the result is false.
   */
  public boolean recognizes(byte[] stored) {
    return digests.stream().anyMatch(digest -> MessageDigest.isEqual(digest, stored));
  }

  /**
   * Returns the reason why a stored digest is not {@linkplain #recognizes recognized}, for the
   * caller. If it cannot be compared, the advice to use a new id could send the same content twice.
   *
   * @param otherContent the reason if the digest can be compared
   */
  public String whyUnrecognized(byte[] stored, String otherContent) {
    return withKeyOf(stored).findAny().isPresent()
        ? otherContent
        : "The id is taken, and the content cannot be compared: format 1 stored it, or its hashing"
            + " key was removed. If you have sent it before, it is stored.";
  }

  /** Returns the digests that were made with the hashing key of a stored one. */
  private Stream<byte[]> withKeyOf(byte[] stored) {
    return digests.stream()
        .filter(digest -> Arrays.equals(digest, 0, ID_BYTES, stored, 0, ID_BYTES));
  }
}
