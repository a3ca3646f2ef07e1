package io.restante.access;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapabilityTest {
  @ParameterizedTest
  @CsvSource({
    "device:enroll, device:enrol",
    "QUEUE_CONSUME, queue:consume",
    "dead-letter:read, deadletter:read",
    "topics:read, topic:read"
  })
  void misspeltNameGetsASuggestion(String name, String meant) {
    assertThatThrownBy(() -> Capability.parse("capability", name))
        .hasMessageStartingWith("capability must be one of admin, ")
        .hasMessageEndingWith(". Did you mean " + meant + "?");
  }

  @Test
  void nameThatResemblesNoneGetsOnlyTheList() {
    for (String name : new String[] {"everything", "", "x".repeat(1 << 20), null}) {
      assertThatThrownBy(() -> Capability.parse("capability", name))
          .hasMessageContaining("metrics:read")
          .hasMessageNotContaining("Did you mean");
    }
  }
}
