package io.restante.engine.idempotency;

import io.restante.platform.format1.Format1Answers;
import io.restante.platform.keys.KeyedDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * The Idempotency-Key of a request in the form that is stored: a keyed hash of the key, the
 * principal and the route, and a keyed digest of the request. Neither reveals the key or the
 * request.
 *
 * <p>There is one hash for each hashing key of the key file. An answer is stored under all of them,
 * and found by any of them. So retries get it while the hashing key is being changed, even if only
 * some nodes have the new one.
 */
public final class IdempotencyKey {
  private final List<byte[]> hashes;
  private final KeyedDigest fingerprint;
  private final Supplier<KeyedDigest> formerFingerprint;
  private final Supplier<byte[]> format1Fingerprint;
  private final List<AnswerOwner> owners;

  /**
   * @param hashes one for each hashing key, the primary key first
   * @param formerFingerprint that of earlier builds. Is only called if a stored one differs
   * @param format1Fingerprint is only called if the key has an answer of format 1
   */
  public IdempotencyKey(
      List<byte[]> hashes,
      KeyedDigest fingerprint,
      Supplier<KeyedDigest> formerFingerprint,
      Supplier<byte[]> format1Fingerprint,
      List<AnswerOwner> owners) {
    this.hashes = hashes.stream().map(byte[]::clone).toList();
    this.fingerprint = fingerprint;
    this.formerFingerprint = formerFingerprint;
    this.format1Fingerprint = format1Fingerprint;
    this.owners = owners;
  }

  /** Returns the same key, whose answer has further owners besides the caller. */
  public IdempotencyKey alsoOwnedBy(List<AnswerOwner> others) {
    List<AnswerOwner> all = new ArrayList<>(owners);
    all.addAll(others);
    return new IdempotencyKey(hashes, fingerprint, formerFingerprint, format1Fingerprint, all);
  }

  byte[] owners() {
    return AnswerOwner.encode(owners);
  }

  List<byte[]> hashes() {
    return hashes.stream().map(byte[]::clone).toList();
  }

  byte[] fingerprint() {
    return fingerprint.toBytes();
  }

  boolean isOf(byte[] otherFingerprint) {
    return Format1Answers.isOfFormat1(otherFingerprint)
        ? Format1Answers.matches(otherFingerprint, format1Fingerprint.get())
        : fingerprint.matches(otherFingerprint)
            || formerFingerprint.get().recognizes(otherFingerprint);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof IdempotencyKey key && Arrays.equals(hashes.get(0), key.hashes.get(0));
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(hashes.get(0));
  }
}
