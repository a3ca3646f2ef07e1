package io.restante.ctl.preflight;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.ctl.terminal.Input;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EnvironmentFileTest {
  private final Findings findings = new Findings();

  @Test
  void valuesAreThoseThatSystemdReads() {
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
    assertThat(read("\nexport A=1")).containsEntry("A", "1");
    assertThat(findings.all().get(0).text("detail")).startsWith("env:2: systemd ignores");
  }

  @Test
  void errorHasItsLineButNotItsValue() {
    assertThatThrownBy(() -> read("A=1\nB='secret\n"))
        .hasMessageStartingWith("env:2: ")
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> read("A=1\nsecret\n"))
        .hasMessageStartingWith("env:2: ")
        .hasMessageNotContaining("secret");
  }

  private Map<String, String> read(String text) {
    return EnvironmentFile.read(new Input("env", text.getBytes(UTF_8)), findings);
  }
}
