package io.restante.engine.resource;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CountedPositionTest {
  private final CountedPosition counted = new CountedPosition("7 orders", 250L);

  @Test
  void totalIsValidOnlyForItsSelection() {
    String text = counted.text("all");

    assertThat(CountedPosition.parse(text, "all")).isEqualTo(counted);
    assertThat(CountedPosition.parse(text, "few")).isEqualTo(new CountedPosition("7 orders", null));
  }

  @Test
  void cursorOfRelease7HasNoTotal() {
    for (String text : new String[] {"", "orders", "7 orders", "7 0123456789abcdef"}) {
      assertThat(CountedPosition.parse(text, "all")).isEqualTo(new CountedPosition(text, null));
    }
  }

  /** Release 7 gives the whole text to {@link SortPosition}. */
  @Test
  void release7ContinuesWithTheNextName() {
    SortPosition read = SortPosition.parse(counted.text("all"));

    assertThat(read.number()).isEqualTo(7);
    assertThat(read.name()).isGreaterThan("orders").isLessThan("orders!");
  }
}
