package io.restante.platform.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyRingTest {
  private static final byte[] PLAIN = {1, 2, 3};

  @TempDir private Path directory;
  private KeyRing keys;
  private byte[] encrypted;
  private long named;

  @BeforeEach
  void encrypt() {
    keys = KeyRing.at(directory.resolve("keys.json"));
    encrypted = keys.encrypt(PLAIN, "p");
    named = keys.primaryEncryptionKey();
  }

  @Test
  void dataIsDecryptedOnlyForItsPurpose() {
    assertThat(keys.decrypt(encrypted, named, "p")).hasValue(PLAIN);
    assertThat(keys.decrypt(encrypted, named, "q")).isEmpty();
  }

  @Test
  void missingKeyIsNotReportedAsDamage() {
    KeyRing others = KeyRing.at(directory.resolve("others.json"));

    assertThatThrownBy(() -> others.decrypt(encrypted, named, "p"))
        .asInstanceOf(InstanceOfAssertFactories.type(MissingKeyException.class))
        .extracting(MissingKeyException::code)
        .isEqualTo(ErrorCode.UNAVAILABLE);
  }

  @Test
  void rowWithAnotherKeyThanItsBytesIsDamaged() {
    KeyRing others = KeyRing.at(directory.resolve("others.json"));

    assertThat(keys.decrypt(encrypted, named + 1, "p")).isEmpty();
    assertThat(others.decrypt(encrypted, others.primaryEncryptionKey(), "p")).isEmpty();
    assertThat(others.decrypt(PLAIN, named, "p")).isEmpty();
  }

  @Test
  void digestIsComparedOnlyWhileItsKeyExists() throws IOException {
    Path file = directory.resolve("keys.json");
    byte[] old = keys.digest("scope", PLAIN).toBytes();
    KeyFile both = KeyFile.read(file).add(KeyPurpose.HASHING);
    List<Long> ids = both.entries(KeyPurpose.HASHING).stream().map(KeyFile.KeyEntry::id).toList();

    KeyRing rotated = written(both.makePrimary(KeyPurpose.HASHING, ids.get(1)));
    byte[] present = rotated.digest("scope", PLAIN).toBytes();

    assertThat(present).hasSize(32).isNotEqualTo(old);
    for (byte[] stored : List.of(old, present)) {
      assertThat(rotated.digest("scope", PLAIN).matches(stored)).isTrue();
      assertThat(rotated.digest("scope", PLAIN).recognizes(stored)).isTrue();
      assertThat(rotated.digest("scope", new byte[1]).matches(stored)).isFalse();
      assertThat(rotated.digest("other", PLAIN).matches(stored)).isFalse();
    }

    KeyRing left = written(KeyFile.read(file).remove(KeyPurpose.HASHING, ids.get(0)));

    assertThat(left.digest("scope", new byte[1]).matches(old)).isTrue();
    assertThat(left.digest("scope", new byte[1]).matches(present)).isFalse();
    assertThat(left.digest("scope", PLAIN).recognizes(present)).isTrue();
    assertThat(left.digest("scope", PLAIN).recognizes(old)).as("removed key").isFalse();
  }

  private KeyRing written(KeyFile changed) throws IOException {
    Path file = directory.resolve("keys.json");
    changed.replace(file);
    return KeyRing.at(file);
  }
}
