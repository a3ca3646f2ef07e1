package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentFileTest {

  @TempDir Path directory;

  @Test
  void valuesStayTextInEachFormOfQuotes() throws IOException {
    String text =
        "\uFEFFA='$(x) \\ \"'\r\n\n # note\nexport B = \"a\\\"b $c\"\nC=u?a=1&b=#2 \nD=\n";

    assertThat(read(text))
        .isEqualTo(Map.of("A", "$(x) \\ \"", "B", "a\"b $c", "C", "u?a=1&b=#2", "D", ""));
  }

  @Test
  void wrongLineIsNamedWithoutItsText() {
    assertThatThrownBy(() -> read("A=1\nB='secret\n"))
        .hasMessageStartingWith("Line 2 of ")
        .hasMessageNotContaining("secret");
  }

  private Map<String, String> read(String text) throws IOException {
    return EnvironmentFile.read(Files.writeString(directory.resolve("environment"), text));
  }
}
