package io.restante.topic.group.administration;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ValidationFailedException;
import io.restante.topic.EventFilter;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnsupportedWildcardsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "*.created",
        "a.*.b",
        "a*b",
        "a.**",
        "*a*",
        ".*",
        "#",
        "a.#",
        "#.b",
        "a.>",
        ">",
        "a/+/b",
        "a/#",
        "%.created",
        "a.%",
        "a*\""
      })
  void wildcardOfAnotherBrokerIsRefused(String pattern) {
    assertThatThrownBy(() -> check(pattern)).isInstanceOf(ValidationFailedException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "a.*", "a*", "a.b", "c#", "order#17", "+4930*", "+", "a->b", "5%"})
  void finalStarAndOrdinaryCharactersAreAccepted(String pattern) {
    assertThatCode(() -> check(pattern)).doesNotThrowAnyException();
  }

  private static void check(String pattern) {
    UnsupportedWildcards.requireNone(new EventFilter(List.of(pattern), null, null, null));
  }
}
