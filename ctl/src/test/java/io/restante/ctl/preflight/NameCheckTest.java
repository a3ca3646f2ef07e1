package io.restante.ctl.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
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

  @Test
  void findsSystemPropertiesInTheOptionsOfTheJvm() {
    Findings findings = new Findings();
    String options = "-Xmx1g -Drestante.start-restored=true '-Drestante.keys.fle=a b'";

    NameCheck.run(new Variables(Map.of("RESTANTE_JAVA_OPTS", options)), findings);

    assertThat(findings.all())
        .extracting(finding -> finding.text("detail"))
        .containsExactly(
            "Restante has no setting restante.keys.fle. The nearest one is restante.keys.file.");
  }

  private static List<String> warnings(Stream<String> names) {
    Findings findings = new Findings();
    NameCheck.run(
        new Variables(names.collect(Collectors.toMap(name -> name, name -> "value"))), findings);
    return findings.all().stream().map(finding -> finding.text("detail")).toList();
  }
}
