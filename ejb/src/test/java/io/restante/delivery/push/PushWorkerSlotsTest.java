package io.restante.delivery.push;

import static io.restante.queue.MessageState.ACKED;
import static io.restante.queue.MessageState.LEASED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A push leases only as many messages as it can send at once. */
class PushWorkerSlotsTest extends PushWorkerCase {

  @Test
  void eachSettledMessageMakesRoomForOneMore() {
    push(10, 3);
    assertThat(queue.in(LEASED)).containsExactly("m0", "m1", "m2");

    endpoint.callOf("m1").answer(204);
    rig.run();

    assertThat(queue.in(LEASED)).containsExactly("m0", "m2", "m3");
    assertThat(endpoint.inFlight()).hasSize(3);
  }

  @Test
  void receiveThatWaitsForAMessageHoldsNoSlot() {
    push(1, 4);
    assertThat(node.usedSlots()).isEqualTo(1);

    queue.send(1);
    rig.run();

    assertThat(endpoint.inFlight()).hasSize(2);
    assertThat(node.usedSlots()).isEqualTo(2);
  }

  @Test
  void silentHostGetsHalfOfTheSlotsAndDelaysNoOtherHost() {
    endpoint.handling(
        call -> {
          if (call.url().equals(OTHER_URL)) {
            call.answer(204);
          }
        });
    push(20, 32);

    MemoryQueue other = pushOfAnotherQueue(OTHER_URL);

    assertThat(queue.inFlight()).isEqualTo(4);
    assertThat(other.in(ACKED)).hasSize(20);
  }

  @Test
  void pushesToOneHostGetItsSlotsInTurn() {
    push(20, 32);
    MemoryQueue other = pushOfAnotherQueue(URL);
    assertThat(other.leases()).isZero();

    for (String id : List.of("m0", "m1", "m2", "m3")) {
      endpoint.callOf(id).answer(204);
      rig.run();
    }

    assertThat(queue.inFlight()).isEqualTo(2);
    assertThat(other.inFlight()).isEqualTo(2);
  }

  @Test
  void pushThatLeavesASilentHostDoesNotWaitForItsSlots() {
    push(6, 32);

    rig.put(queue, OTHER_URL, 32);
    rig.tickAndRun();

    assertThat(endpoint.callOf("m4").url()).isEqualTo(OTHER_URL);
    assertThat(endpoint.inFlight()).hasSize(6);
  }

  private MemoryQueue pushOfAnotherQueue(String url) {
    MemoryQueue other = rig.newQueue(1);
    other.send(20);
    rig.put(other, url, 32);
    rig.tickAndRun();
    return other;
  }
}
