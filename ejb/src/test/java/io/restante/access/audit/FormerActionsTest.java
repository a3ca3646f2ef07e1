package io.restante.access.audit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerActionsTest {

  @ParameterizedTest
  @CsvSource({
    "wake.register, webhook.register",
    "wake.remove, webhook.remove",
    "mailbox.drift, mailbox.inconsistent",
    "queue.drift, queue.inconsistent",
    "sealing.read, encryption.read"
  })
  void eitherNameOfAnActionGivesBoth(String former, String current) {
    assertThat(FormerActions.storedNames(former))
        .containsExactly(current, former)
        .isEqualTo(FormerActions.storedNames(current));
  }
}
