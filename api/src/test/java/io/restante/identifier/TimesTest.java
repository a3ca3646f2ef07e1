package io.restante.identifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2040-01-01T10:00:00Z",
        "2040-01-01t10:00:00z",
        "2040-01-01 10:00:00Z",
        "2040-01-01T10:00Z",
        "2040-01-01 10:00:00+00",
        "2040-01-01T11:00:00+0100",
        "2040-01-01 04:30:00.000 -05:30",
        "2040-01-01T10:00:00,000000000000Z",
        "20400101T100000Z",
        "2040-01-01 10:00:00 UTC",
        "2040-01-01 11:00:00 +0100 CET",
        "2040-01-01T11:00+01:00[Europe/Berlin]",
        "Sun, 01 Jan 2040 10:00:00 GMT",
        "/Date(2209024800000)/",
        " 2040-01-01T10:00:00Z\n"
      })
  void everySpellingWithAnOffsetIsTheSameTime(String text) {
    assertThat(Times.parse("at", text)).isEqualTo(Instant.parse("2040-01-01T10:00:00Z"));
  }

  @Test
  void leapSecondIsTheSecondBeforeIt() {
    assertThat(Times.parse("at", "2017-01-01T00:59:60.5+01:00"))
        .isEqualTo(Instant.parse("2016-12-31T23:59:59.5Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "2040-01-01",
        "2040-01-01T10:00:00",
        "2040-01-01 10:00:00 CET",
        "01/02/2040 10:00:00 +01:00",
        "2040-02-30T10:00:00Z",
        "2040-01-01T10:00:61Z",
        "2040-01-01T10:00:00+19:00",
        "2209024800"
      })
  void ambiguousOrImpossibleTimeIsRefusedWithAnExample(String text) {
    assertThatThrownBy(() -> Times.parse("at", text))
        .hasMessageStartingWith("at must be a time with an offset, such as 2027-");
  }

  @Test
  void impossibleDateIsNamedAsTheCause() {
    assertThatThrownBy(() -> Times.parse("at", "2040-02-30T10:00:00Z"))
        .hasMessageEndingWith("Its date, time or offset does not exist");
  }
}
