package io.restante.platform.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFileEditorTest {
  private static final byte[] PLAIN = {1, 2, 3};

  @TempDir private Path directory;
  private Path file;

  @BeforeEach
  void createFile() {
    file = directory.resolve("keys.json");
    KeyRing.at(file);
  }

  @Test
  void keysAreRotatedStepByStep() {
    KeyRing first = KeyRing.at(file);
    byte[] encryptedFirst = first.encrypt(PLAIN, "p");
    long old = first.primaryEncryptionKey();

    run(0, "add", "encryption");
    KeyRing added = KeyRing.at(file);
    assertThat(added.encryptionKeys()).hasSize(2).startsWith(old);
    assertThat(added.primaryEncryptionKey()).isEqualTo(old);
    assertThat(added.olderEncryptionKeys()).isEmpty();
    long young = added.encryptionKeys().get(1);

    run(0, "primary", "encryption", Long.toString(young));
    KeyRing changed = KeyRing.at(file);
    byte[] encryptedNext = changed.encrypt(PLAIN, "p");
    assertThat(KeyRing.encryptionKey(encryptedFirst)).contains(old);
    assertThat(KeyRing.encryptionKey(encryptedNext)).contains(young);
    assertThat(changed.olderEncryptionKeys()).containsExactly(old);
    assertThat(changed.decrypt(encryptedFirst, "p")).hasValue(PLAIN);
    assertThat(added.decrypt(encryptedNext, "p"))
        .as("a node with the previous key file")
        .isPresent();

    run(0, "remove", "encryption", Long.toString(old));
    KeyRing last = KeyRing.at(file);
    assertThat(last.encryptionKeys()).containsExactly(young);
    assertThat(last.decrypt(encryptedNext, "p")).hasValue(PLAIN);
    assertThat(last.decrypt(encryptedFirst, "p")).isEmpty();
  }

  @Test
  void eachRemovalKeepsTheFormerFileAndSaysWhenToDeleteIt() throws IOException {
    byte[] row = KeyRing.at(file).encrypt(PLAIN, "p");
    run(0, "add", "encryption");
    run(0, "add", "encryption");
    List<Long> ids = KeyRing.at(file).encryptionKeys();
    run(0, "primary", "encryption", ids.get(2).toString());

    String printed = run(0, "remove", "encryption", ids.get(0).toString());
    run(0, "remove", "encryption", ids.get(1).toString());

    Path former = directory.toRealPath().resolve("keys.json.with-encryption-" + ids.get(0));
    assertThat(printed).contains(former.toString(), "Delete it when");
    assertThat(KeyRing.at(former).decrypt(row, "p")).hasValue(PLAIN);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(former)))
        .isEqualTo("rw-------");
  }

  @Test
  void keyStaysIfTheFormerFileCannotBeKept() throws IOException {
    run(0, "add", "encryption");
    long spare = KeyRing.at(file).encryptionKeys().get(1);
    String before = Files.readString(file);
    Files.createDirectories(directory.resolve("keys.json.with-encryption-" + spare + "/taken"));

    assertThat(run(1, "remove", "encryption", Long.toString(spare))).contains("It is unchanged");

    assertThat(file).hasContent(before);
  }

  @Test
  void newPrimaryKeyChangesOnlyTheOrderOfTheHashes() {
    byte[] before = KeyRing.at(file).hashes(PLAIN).get(0);

    String id = run(0, "add", "hashing").lines().toList().get(2).replace("hashing ", "");
    List<byte[]> added = KeyRing.at(file).hashes(PLAIN);
    run(0, "primary", "hashing", id);
    List<byte[]> changed = KeyRing.at(file).hashes(PLAIN);

    assertThat(added).hasSize(2);
    assertThat(added.get(0)).isEqualTo(before);
    assertThat(changed).hasSize(2);
    assertThat(changed.get(1)).isEqualTo(before);
    assertThat(changed.get(0)).isEqualTo(added.get(1));
  }

  @Test
  void fileOfFormat1CallsEncryptionSealing() throws IOException {
    long old = KeyRing.at(file).primaryEncryptionKey();
    Files.writeString(file, Files.readString(file).replace("\"encryption\"", "\"sealing\""));

    run(0, "add", "encryption");

    assertThat(KeyRing.at(file).encryptionKeys()).hasSize(2).startsWith(old);
  }

  @Test
  void listPrintsIdsAndNoKeys() throws IOException {
    String list = run(0, "list");

    assertThat(list.lines())
        .hasSize(2)
        .allSatisfy(line -> assertThat(line).matches("(encryption|hashing) \\d+ primary"));
    String key = Files.readString(file).replaceAll("(?s).*?\"value\":\"([^\"]+)\".*", "$1");
    assertThat(key).hasSizeGreaterThan(20);
    assertThat(list).doesNotContain(key);
  }

  @Test
  void fileStaysReadableForItsOwnerOnly() throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

    run(0, "add", "encryption");

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).as("no temporary file is left").containsExactly(file);
    }
  }

  static Stream<List<String>> misuses() {
    return Stream.of(
        List.of(),
        List.of("list", "all"),
        List.of("add"),
        List.of("add", "encryption", "1"),
        List.of("primary", "encryption"),
        List.of("remove", "encryption"),
        List.of("rotate", "encryption", "1"));
  }

  @ParameterizedTest
  @MethodSource("misuses")
  void misuseShowsTheUsageAndChangesNothing(List<String> arguments) throws IOException {
    String before = Files.readString(file);

    assertThat(run(2, arguments.toArray(String[]::new))).startsWith("Usage:");

    assertThat(file).hasContent(before);
  }

  @Test
  void badRequestsAreRefusedAndChangeNothing() throws IOException {
    String before = Files.readString(file);
    String primary = Long.toString(KeyRing.at(file).primaryEncryptionKey());

    assertThat(run(1, "remove", "encryption", primary)).contains("make another one primary first");
    assertThat(run(1, "remove", "encryption", "17"))
        .contains("no encryption key 17")
        .contains(primary);
    assertThat(run(1, "primary", "hashing", primary)).contains("no hashing key " + primary);
    assertThat(run(1, "primary", "encryption", "first")).contains("a whole number");
    assertThat(run(1, "add", "signing")).contains("encryption or hashing");

    assertThat(file).hasContent(before);
  }

  @Test
  void missingFileIsNotCreated() {
    file = directory.resolve("none.json");

    assertThat(run(1, "add", "encryption")).contains("There is no file");

    assertThat(file).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "{}", "\"a-secret\"", "[]", "{\"encryption\":\"a-secret\"}"})
  void damagedFileIsRefusedAndItsContentIsNotPrinted(String content) throws IOException {
    Files.writeString(file, content);

    assertThat(run(1, "add", "encryption"))
        .contains("a readable key file of Restante")
        .doesNotContain("a-secret");

    assertThat(file).hasContent(content);
  }

  private String run(int status, String... arguments) {
    List<String> line = new ArrayList<>(List.of(file.toString()));
    line.addAll(List.of(arguments));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int answer = KeyFileEditor.run(line, new PrintStream(out, true, StandardCharsets.UTF_8));
    String text = out.toString(StandardCharsets.UTF_8);
    assertThat(answer).as(text).isEqualTo(status);
    return text;
  }
}
