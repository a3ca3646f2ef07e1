package io.restante.ctl.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NameCheckTest {

  @Test
  void namesTheNearestVariable() {
    assertThat(
            warnings(
                Stream.of(
                    "RESTANTE_PUSH_ALOWED_HOSTS",
                    "RESTANTE_DB_PASSWORD_FILE",
                    "RESTANTE_AMQP_SERVICE_HOST",
                    "PATH")))
        .containsExactly(
            "Restante has no variable RESTANTE_PUSH_ALOWED_HOSTS. The nearest one is RESTANTE_PUSH_ALLOWED_HOSTS.");
  }

  /** If this fails, add the new setting to {@code variables.txt}. */
  @Test
  void knowsEachSettingOfTheManual() throws IOException {
    String manual =
        Files.readString(Path.of("../docs/operations/configuration.md"))
            + Files.readString(Path.of("../release/src/main/zip/deploy/environment.example"));
    List<String> names =
        Pattern.compile("(?<=\\n\\| `)restante\\.[^`]+|RESTANTE_\\w*[A-Z]\\b")
            .matcher(manual)
            .results()
            .map(
                name ->
                    name.group()
                        .replaceAll("<\\w+>", "read")
                        .replaceAll("\\W", "_")
                        .toUpperCase(Locale.ROOT))
            .toList();

    assertThat(names).hasSizeGreaterThan(100);
    assertThat(warnings(names.stream().distinct())).isEmpty();
  }

  private static List<String> warnings(Stream<String> names) {
    Findings findings = new Findings();
    NameCheck.run(
        new Variables(names.collect(Collectors.toMap(name -> name, name -> "value"))), findings);
    return findings.all().stream().map(finding -> finding.text("detail")).toList();
  }
}
