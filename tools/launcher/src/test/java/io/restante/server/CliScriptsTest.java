package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CliScriptsTest {
  @ParameterizedTest
  @CsvSource({
    "true,  '',    '',                          true",
    "true,  '',    93-default-jms 94-local-jms, true",
    "true,  '',    93-default-jms,              false",
    "true,  true,  93-default-jms,              true",
    "true,  false, '',                          false",
    "true,  false, 93-default-jms 94-local-jms, false",
    "'',    '',    93-default-jms 94-local-jms, false",
    "'',    '',    '',                          false"
  })
  void onlyANewSwitchIncludesThePlainFactoryByItself(
      String defaultJms, String localJms, String applied, boolean isOn) {
    Map<String, String> variables =
        Map.of("RESTANTE_DEFAULT_JMS", defaultJms, "RESTANTE_LOCAL_JMS", localJms);

    assertThat(CliScripts.isOn(CliScripts.LOCAL_JMS, variables, List.of(applied.split(" "))))
        .isEqualTo(isOn);
  }
}
