package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
  void valuesAreThoseThatSystemdReads() throws IOException {
    String file =
        """
        # comment
        ; comment
        PLAIN = a b # c\s
        SINGLE='a\\b "$c"'
        DOUBLE="a\\"b\\$c\\d"
        CONTINUED=a\\
        b
        EMPTY=
        """;

    assertThat(read("\uFEFF" + file.replace("\n", "\r\n")))
        .isEqualTo(
            Map.of(
                "PLAIN",
                "a b # c",
                "SINGLE",
                "a\\b \"$c\"",
                "DOUBLE",
                "a\"b$c\\d",
                "CONTINUED",
                "ab",
                "EMPTY",
                ""));
  }

  @Test
  void exportIsAWarning() {
    List<String> warnings = new ArrayList<>();

    assertThat(EnvironmentFile.parse("env", "\nexport A=1", warnings::add)).containsEntry("A", "1");
    assertThat(warnings).singleElement().asString().startsWith("env:2: systemd ignores");
  }

  @Test
  void errorHasItsLineButNotItsValue() {
    assertThatThrownBy(() -> read("A=1\nB='secret\n"))
        .hasMessageContaining("environment:2: ")
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> read("A=1\nsecret\n"))
        .hasMessageContaining("environment:2: ")
        .hasMessageNotContaining("secret");
  }

  private Map<String, String> read(String text) throws IOException {
    return EnvironmentFile.read(
        Files.writeString(directory.resolve("environment"), text), warning -> {});
  }

  @Test
  void doubtfulLinesKeepTheirValuesAndGetWarnings() {
    List<String> warnings = new ArrayList<>();
    String text = "A='node1' # first\nB=8 # threads\nC='a # b'\nD=a#b\nE=“x”\nD=c\n";

    assertThat(EnvironmentFile.parse("env", text, warnings::add))
        .containsEntry("A", "node1# first");
    assertThat(warnings)
        .map(warning -> warning.substring(0, 5))
        .containsExactly("env:1", "env:2", "env:5", "env:6");
  }
}
