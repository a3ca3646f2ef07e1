package io.restante.test.harness;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleVerifierTest {
  private static final RuleVerifier VERIFIER = new RuleVerifier();
  private static final String RULES =
      """
      RULE call
      CLASS io.restante.test.harness.RuleVerifierTest$Sender
      METHOD send
      AFTER INVOKE String.strip
      IF $0.sent > 0
      DO $0.flush()
      ENDRULE
      RULE field
      CLASS io.restante.test.harness.RuleVerifierTest$Sender
      METHOD send(String)
      AT WRITE sent
      IF TRUE
      DO return
      ENDRULE
      RULE subclasses
      CLASS ^io.restante.test.harness.RuleVerifierTest$Sender
      METHOD flush()
      IF TRUE
      DO return
      ENDRULE
      """;

  abstract static class Sender {
    int sent;

    void send() {
      send("");
    }

    void send(String text) {
      sent += text.strip().length();
    }

    abstract void flush();
  }

  @Test
  void acceptsRulesWhoseNamesExist() {
    assertThatCode(() -> VERIFIER.verify(RULES)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "$Sender, $Producer, 'call, field, subclasses'",
    "METHOD send, METHOD publish, 'call, field'",
    "METHOD flush, METHOD drain, subclasses",
    "send(String), send(Text), field",
    "String.strip, String.trim, call",
    "WRITE sent, WRITE count, field",
    "$0.sent, $0.count, call",
    "$0.flush, $0.drain, call"
  })
  void refusesRulesWithAStaleName(String name, String staleName, String refused) {
    assertThatThrownBy(() -> VERIFIER.verify(RULES.replace(name, staleName)))
        .hasMessageStartingWith("Byteman cannot apply the rules [" + refused + "]");
  }
}
