package io.restante.mailbox.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.Submission;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.keys.KeyedDigest;
import io.restante.platform.keys.MissingKeyException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvelopeEncryptionTest {
  private static final MailboxAddress BOB = new MailboxAddress("main", "bob");
  private static final byte[] BODY = "a marked body".getBytes(StandardCharsets.UTF_8);

  @TempDir private Path directory;
  private EnvelopeEncryption encryption;

  @BeforeEach
  void makeKeys() {
    encryption = new EnvelopeEncryption(KeyRing.at(directory.resolve("keys.json")));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1_000, MailboxSettings.MAX_ENVELOPE_BYTES})
  void encryptedBodyCanBeDecryptedForItsEnvelope(int size) {
    byte[] body = new byte[size];
    StoredBody stored = store(body, true);

    assertThat(encryption.decrypt(BOB, envelope("s", "m", stored))).hasValue(body);
    assertThat(stored.encryptionKey()).isPositive();
    assertThat(stored.bytes()).hasSize(size + 33);
  }

  @Test
  void storedBytesDoNotContainTheBody() {
    StoredBody stored = store(BODY, true);

    assertThat(new String(stored.bytes(), StandardCharsets.ISO_8859_1)).doesNotContain("marked");
    assertThat(Base64.getEncoder().encodeToString(stored.bytes()))
        .doesNotContain(Base64.getEncoder().encodeToString(BODY).substring(0, 12));
    assertThat(store(BODY, true).bytes()).as("encrypted again").isNotEqualTo(stored.bytes());
  }

  @ParameterizedTest
  @CsvSource({
    "other, bob, s, m",
    "main, bo, s, m",
    "main, bob, t, m",
    "main, bob, s, n",
    // The same characters, divided differently.
    "mainb, ob, s, m",
    "main, bobs, m, m",
    "main, bob, sm, m"
  })
  void bodyCannotBeDecryptedForAnotherEnvelope(
      String domain, String mailbox, String sender, String id) {
    StoredBody stored = store(BODY, true);

    assertThat(
            encryption.decrypt(new MailboxAddress(domain, mailbox), envelope(sender, id, stored)))
        .isEmpty();
  }

  /** Returns the position of each stored byte: format, key id, nonce, body and tag. */
  static Stream<Integer> bytePositions() {
    return IntStream.range(0, BODY.length + 33).boxed();
  }

  @ParameterizedTest
  @MethodSource("bytePositions")
  void bodyWithAChangedByteCannotBeDecrypted(int place) {
    StoredBody stored = store(BODY, true);
    byte[] changed = stored.bytes().clone();
    changed[place] ^= 1;

    assertThat(intact(damaged(changed, stored.encryptionKey(), stored.digest()))).isFalse();
  }

  @Test
  void bodyWithAnotherKeyOrDigestInItsRowCannotBeDecrypted() {
    StoredBody stored = store(BODY, true);
    KeyedDigest digest = store(new byte[1], true).digest();

    assertThat(intact(damaged(stored.bytes(), stored.encryptionKey() + 1, stored.digest())))
        .isFalse();
    assertThat(intact(damaged(stored.bytes(), stored.encryptionKey(), digest))).isFalse();
    assertThat(intact(damaged(stored.bytes(), null, stored.digest())))
        .as("encrypted bytes in a row without a key")
        .isFalse();
    assertThat(intact(damaged(BODY, stored.encryptionKey(), stored.digest())))
        .as("unencrypted bytes in a row with a key")
        .isFalse();
    assertThat(intact(damaged(new byte[3], stored.encryptionKey(), stored.digest()))).isFalse();
  }

  @Test
  void missingKeyIsReported() {
    StoredEnvelope stored = envelope("s", "m", store(BODY, true));
    EnvelopeEncryption other = new EnvelopeEncryption(KeyRing.at(directory.resolve("others.json")));

    assertThatThrownBy(() -> other.decrypt(BOB, stored)).isInstanceOf(MissingKeyException.class);
  }

  @Test
  void unencryptedBodyMustMatchItsDigest() {
    StoredBody stored = store(BODY, false);

    assertThat(stored.encryptionKey()).isNull();
    assertThat(stored.bytes()).isEqualTo(BODY);
    assertThat(intact(stored)).isTrue();
    assertThat(intact(StoredBody.clear(new byte[] {1}, stored.digest()))).isFalse();
  }

  @Test
  void envelopesWithEqualBodiesHaveDifferentDigests() {
    assertThat(
            Stream.of(
                    new Identity(1, "s", "m"), new Identity(2, "s", "m"), new Identity(1, "s", "n"))
                .map(
                    envelope ->
                        encryption.digest(envelope, EnvelopeEncryption.sha256(BODY)).toBytes()))
        .doesNotHaveDuplicates();
  }

  private static StoredBody damaged(byte[] bytes, Long key, KeyedDigest digest) {
    return new StoredBody(bytes, key, digest, BODY.length);
  }

  private boolean intact(StoredBody stored) {
    return encryption.decrypt(BOB, envelope("s", "m", stored)).isPresent();
  }

  private StoredBody store(byte[] body, boolean encrypted) {
    return encryption.store("s", Submission.of(BOB, "m", body), new MailboxEntry(1, encrypted, 0));
  }

  private static StoredEnvelope envelope(String sender, String messageId, StoredBody stored) {
    EnvelopeHead head =
        new EnvelopeHead(
            1,
            1,
            sender,
            messageId,
            EnvelopeKind.MESSAGE,
            stored.digest().toBytes(),
            stored.length(),
            1,
            null,
            Instant.EPOCH,
            null,
            stored.encryptionKey(),
            null,
            null,
            null,
            null);
    return new StoredEnvelope(head, stored.bytes(), true);
  }
}
