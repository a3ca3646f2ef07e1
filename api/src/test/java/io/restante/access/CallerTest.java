package io.restante.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ValidationFailedException;
import org.junit.jupiter.api.Test;

class CallerTest {
  @Test
  void aNameIsNeverTakenForAnId() {
    assertThat(Caller.named("backend")).isNotEqualTo(new Caller("backend"));
    assertThat(Caller.named("backend").principalId()).isNull();
    assertThatThrownBy(() -> new Caller("01a2", "backend"))
        .isInstanceOf(ValidationFailedException.class);
  }

  @Test
  void noTextQuotesTheName() {
    assertThat(Caller.named("device:main:bob").toString()).doesNotContain("bob");
    assertThatThrownBy(() -> Caller.named("bob "))
        .hasMessageContaining("name")
        .hasMessageNotContaining("bob");
  }

  @Test
  void aMissingValueNamesItsField() {
    assertThatThrownBy(() -> Caller.named(null)).hasMessageContainingAll("name", "missing");
    assertThatThrownBy(() -> new Caller(null)).hasMessageContainingAll("principalId", "missing");
  }
}
