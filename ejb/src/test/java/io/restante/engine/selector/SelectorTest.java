package io.restante.engine.selector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ValidationFailedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SelectorTest {
  private static final Map<String, Object> CAR =
      Map.of(
          "JMSType",
          "car",
          "color",
          "blue",
          "weight",
          2_600L,
          "price",
          9.5,
          "used",
          true,
          "quote",
          "it's",
          "code",
          "_a%b",
          "two words",
          "yes");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "JMSType = 'car' AND color = 'blue' AND weight > 2500",
        "color in ('red', 'blue') aNd NOT (weight bEtWeEn 1 AND 2599)",
        "\n color\t=\f'blue'\r\n",
        "quote = 'it''s'",
        "\"two words\" = 'yes'",
        "weight = 2600.0 AND weight = 2.6E3 AND weight = 0xA28 AND weight = 05050 AND weight = 2600L",
        "price = 9.5f AND price * 2 = 19 AND -price < -.5 AND +weight / 1000 = 2",
        "1 + 2 * 3 = 7 AND (1 + 2) * 3 = 9 AND 7 - 2 - 1 = 4 AND 7 % 4 = 3",
        "weight > -9223372036854775808",
        "used",
        "used = TRUE AND used <> false",
        "missing IS NULL AND color IS NOT NULL AND Color IS NULL",
        "missing = 1 OR TRUE",
        "NOT (missing = 1 AND FALSE)",
        "TRUE OR TRUE AND FALSE",
        "NOT (color = 1) AND NOT (color <> 1)",
        "color LIKE 'b%e' AND color LIKE 'bl_e' AND color LIKE '%blue%' AND color NOT LIKE 'bl_'",
        "code LIKE '\\_a\\%%' ESCAPE '\\' AND color NOT LIKE '!_%' ESCAPE '!'"
      })
  void selects(String selector) {
    assertThat(matches(selector)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "color = 'BLUE'",
        "color = 'blue '",
        "weight = '2600'",
        "missing = missing",
        "NOT (missing = 1)",
        "missing <> 1",
        "NOT (missing + 1 > 0)",
        "missing NOT IN ('a')",
        "missing NOT LIKE 'a'",
        "missing NOT BETWEEN 1 AND 2",
        "NOT missing",
        "color",
        "color LIKE 'b.*'",
        "weight LIKE '2600'",
        "weight / 0 = 0 OR NOT (weight / 0 = 0)"
      })
  void doesNotSelect(String selector) {
    assertThat(matches(selector)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "color =",
        "color = 'blue",
        "color == 'blue'",
        "color != 'blue'",
        "(used",
        "used)",
        "used used",
        "color IN ()",
        "color IN (1)",
        "color LIKE 1",
        "color LIKE 'a' ESCAPE 'ab'",
        "weight BETWEEN 1",
        "AND = 1",
        "1 + 1",
        "'blue'",
        "weight = 99999999999999999999",
        "used; DROP TABLE queue"
      })
  void malformedSelectorIsRefusedWithThePlace(String selector) {
    assertThatThrownBy(() -> Selector.parse(selector))
        .isInstanceOf(ValidationFailedException.class)
        .hasMessageContaining("selector is malformed at character");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "color = \"blue\"",
        "used AND \"two words\" <> \"dark-red\"",
        "content-language = 'de'",
        "'de' <> x-content-language OR used"
      })
  void wrongQuotesAreRefusedOnlyInANewFilter(String selector) {
    assertThat(Selector.parse(selector)).isPresent();
    assertThatThrownBy(() -> Selector.parseForNewFilter(selector))
        .isInstanceOf(ValidationFailedException.class)
        .hasMessageContainingAll("at character", "quotes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"content-language\" = 'de' AND 'de' = \"content-language\"",
        "color = (\"x-color\") AND color = shade",
        "price-discount = 5 AND price = \"net-price\" * 2 AND price - 1 = \"net-price\"",
        "price > \"net-price\" AND quote = 'a = \"b\"'"
      })
  void newFilterMayCompareHeaders(String selector) {
    assertThat(Selector.parseForNewFilter(selector)).isPresent();
  }

  @Test
  void fieldThatChangesAfterTheSendIsRefused() {
    assertThatThrownBy(() -> Selector.parse("JMSXDeliveryCount > 1"))
        .hasMessageContaining("JMSXDeliveryCount");
  }

  @Test
  void blankSelectorIsNone() {
    assertThat(Selector.parse(" \n")).isEmpty();
    assertThat(Selector.parse(null)).isEmpty();
  }

  @Test
  void lengthHasALimit() {
    String longest = "color <> '" + "x".repeat(16_373) + "'";

    assertThat(matches(longest)).isTrue();
    assertThatThrownBy(() -> Selector.parse(longest.replace("'x", "'xx")))
        .hasMessageContaining("at most 16,384 characters");
    assertThatThrownBy(() -> Selector.parse("(".repeat(5_000_000)))
        .hasMessageContaining("at most 16,384 characters");
  }

  @Test
  void nestingHasALimit() {
    assertThat(matches("(".repeat(30) + "used" + ")".repeat(30))).isTrue();
    for (String level : List.of("(", "NOT ", "- ")) {
      assertThatThrownBy(() -> Selector.parse(level.repeat(200) + "used"))
          .hasMessageContaining("at most 32 levels");
    }
  }

  @Test
  void longChainIsNoNesting() {
    assertThat(matches("a=1 OR ".repeat(2_300) + "used")).isTrue();
    assertThat(matches("1+".repeat(8_000) + "1 = 8001")).isTrue();
    assertThat(matches("color <> '" + "''".repeat(8_000) + "'")).isTrue();
  }

  /** A search that backtracks would not end. */
  @Test
  void patternWithManyWildcardsEndsOnALongText() {
    Selector selector = Selector.parse("text LIKE '" + "%a".repeat(20) + "b'").orElseThrow();

    assertThat(selector.matches(name -> "a".repeat(1_024))).isFalse();
    assertThat(selector.matches(name -> "a".repeat(1_023) + "b")).isTrue();
  }

  @Test
  void textIsRequiredOnlyIfEachMatchHasIt() {
    assertThat(required("id = 'a'")).contains("a");
    assertThat(required("used AND ('a' = id)")).contains("a");
    assertThat(required("id = 'a' OR used")).isEmpty();
    assertThat(required("NOT (id = 'a')")).isEmpty();
    assertThat(required("id <> 'a'")).isEmpty();
  }

  private static Optional<String> required(String selector) {
    return Selector.parse(selector).orElseThrow().requiredText("id");
  }

  private static boolean matches(String selector) {
    return Selector.parse(selector).orElseThrow().matches(CAR::get);
  }
}
