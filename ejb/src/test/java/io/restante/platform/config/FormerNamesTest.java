package io.restante.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerNamesTest {

  @ParameterizedTest
  @CsvSource({
    "restante.wake.allowed-hosts, restante.webhook.allowed-hosts",
    "restante.wake.stream.heartbeat, restante.stream.heartbeat",
    "restante.wake.stream.most, restante.stream.maximum",
    "restante.wake.stream.most-per-principal, restante.stream.maximum-per-principal"
  })
  void formerSettingAppliesUnlessThePresentOneIsSet(String former, String present) {
    assertThat(MapConfig.settings(Map.of(former, "1")).text(present)).hasValue("1");
    assertThat(MapConfig.settings(Map.of(former, "1", present, "2")).text(present)).hasValue("2");
  }

  @ParameterizedTest
  @CsvSource({
    "wake.register, webhook.register",
    "wake.remove, webhook.remove",
    "mailbox.drift, mailbox.inconsistent",
    "queue.drift, queue.inconsistent",
    "sealing.read, encryption.read"
  })
  void eitherNameOfAnActionGivesBoth(String former, String present) {
    assertThat(FormerNames.all(former))
        .containsExactly(present, former)
        .isEqualTo(FormerNames.all(present));
  }
}
