package io.restante.queue.selection;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.selector.Selector;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectorSearchStateTest {
  private static final long QUEUE = 7;
  private static final SelectorSearchState.LastSeenMessage LAST =
      new SelectorSearchState.LastSeenMessage(5_000, 1);

  private final Selector selector = Selector.parse("TRUE").orElseThrow();
  private final SelectorSearchState selection = new SelectorSearchState(selector);

  @BeforeEach
  void findThreeMatches() {
    selection.begin(QUEUE, true, LAST);
    selection.add(10, 4);
    selection.add(20, 9);
    selection.add(30, 4);
    selection.decidedThrough(40);
  }

  @Test
  void candidatesAreInTheOrderOfPriorityAndAge() {
    assertThat(selection.candidates()).containsExactly(20L, 10L, 30L);
  }

  @Test
  void nextSearchGoesOnFromTheBytes() {
    SelectorSearchState copy = new SelectorSearchState(selector, selection.bytes());

    copy.begin(QUEUE, true, LAST);

    assertThat(copy.place()).isEqualTo(40);
    assertThat(copy.candidates()).isEqualTo(selection.candidates());
  }

  @ParameterizedTest
  @CsvSource({"8, true", "7, false"})
  void anotherQueueOrALostCommitStartsTheSearchAgain(long queue, boolean hasWitness) {
    selection.begin(queue, hasWitness, LAST);

    assertThat(selection.place()).isZero();
    assertThat(selection.candidates()).isEmpty();
  }

  @Test
  void matchStaysUntilItIsGone() {
    selection.received(List.of(20L), true);

    assertThat(selection.candidates()).containsExactly(10L, 30L);
  }

  @Test
  void blockedMatchesMakeRoomAndAreSearchedAgainAfterTheOthers() {
    for (int sequence = 41; selection.room() > 0; sequence++) {
      selection.add(sequence, 4);
      selection.decidedThrough(sequence);
    }

    selection.received(List.of(), true);
    selection.begin(QUEUE, true, LAST);
    assertThat(selection.hasMatches()).isFalse();
    assertThat(selection.place()).isGreaterThan(SelectorSearchState.MAX_MATCHES);

    selection.decidedThrough(LAST.sequence());
    selection.begin(QUEUE, true, LAST);
    assertThat(selection.place()).isEqualTo(9);
  }
}
