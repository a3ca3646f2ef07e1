package io.restante.delivery.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class CallSlotsTest {
  private final CallSlots slots = new CallSlots(8);

  @Test
  void hostGetsHalfAndItsWaitingRequestDelaysNoOtherHost() {
    assertThat(slots.take("a", 32)).isCompletedWithValue(4);
    CompletionStage<Integer> waiting = slots.take("a", 32);

    assertThat(slots.take("b", 3)).isCompletedWithValue(3);
    assertThat(waiting).isNotDone();

    slots.giveBack("a", 2);
    assertThat(waiting).isCompletedWithValue(2);
  }

  @Test
  void withdrawnRequestGetsNoSlotAndAGrantedOneKeepsItsSlots() {
    CompletionStage<Integer> granted = slots.take("a", 4);
    CompletionStage<Integer> withdrawn = slots.take("a", 4);
    CompletionStage<Integer> later = slots.take("a", 4);

    slots.withdraw(granted);
    slots.withdraw(withdrawn);
    slots.giveBack("a", 1);

    assertThat(granted).isCompletedWithValue(4);
    assertThat(withdrawn).isCompletedWithValue(0);
    assertThat(later).isCompletedWithValue(1);
  }

  @Test
  void fullNodeServesRequestsInTheirOrder() {
    assertThat(slots.take("a", 4)).isCompletedWithValue(4);
    assertThat(slots.take("b", 4)).isCompletedWithValue(4);
    CompletionStage<Integer> first = slots.take("c", 4);
    CompletionStage<Integer> second = slots.take("a", 4);

    slots.giveBack("a", 1);

    assertThat(first).isCompletedWithValue(1);
    assertThat(second).isNotDone();
  }
}
