package io.restante.ctl.definition;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Reads files of definitions of the releases. The file of release 4 is an export with all settings.
 * The others are the examples of their manuals, and releases 4 to 7 have the same example.
 */
class ReleasedDefinitionsTest {

  /** The reader refuses an unknown field, so it cannot drop a setting. */
  @ParameterizedTest
  @CsvSource({"448516b9, 11", "915ec8f3, 5", "92a6bbc2, 12"})
  void readsEachDefinition(String release, int count) throws IOException {
    String file = Files.readString(Path.of("..", "compatibility", release, "definitions.yaml"));

    assertThat(DefinitionReaderTest.read(file).all()).hasSize(count);
  }
}
