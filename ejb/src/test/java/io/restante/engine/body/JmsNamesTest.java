package io.restante.engine.body;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.identifier.Identifiers;
import io.restante.identifier.JmsNames;
import org.junit.jupiter.api.Test;

/** The results are stored, so these values must never change. */
class JmsNamesTest {
  @Test
  void validTextStays() {
    assertThat(JmsNames.name("orders.eu")).isEqualTo("orders.eu");
    assertThat(JmsNames.id("order-17")).isEqualTo("order-17");
  }

  @Test
  void otherTextKeepsItsBeginningAndGetsItsHash() {
    assertThat(JmsNames.id("customer 42")).isEqualTo("customer_42~44dda82580e671c13792");
    assertThat(JmsNames.name("Müller")).isEqualTo("M_ller~a78429899bb825ce667d");
  }

  @Test
  void longTextsThatDifferAtTheirEndGetDifferentValidNames() {
    String first = JmsNames.name("x".repeat(300) + "a");

    assertThat(Identifiers.isValid(first)).isTrue();
    assertThat(first).isNotEqualTo(JmsNames.name("x".repeat(300) + "b"));
  }
}
