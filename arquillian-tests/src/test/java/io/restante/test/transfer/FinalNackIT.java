package io.restante.test.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The nack that parks a message or an event although it has attempts left. */
@ExtendWith(OwnResources.class)
class FinalNackIT {

  private static final Map<String, Object> FINAL = Map.of("final", true, "reason", "UNKNOWN_ITEM");

  @Test
  void messageIsParkedAtOnceAndHasItsAttemptsAgainAfterARedrive(RestQueue queue) {
    queue.enqueue("m1").expect(201);
    RestQueue.Given first = queue.take();

    assertThat(nack(queue, first, FINAL)).isEqualTo("DEAD_LETTERED");

    assertThat(queue.inspect("m1").text("reason")).isEqualTo("UNKNOWN_ITEM");
    QueueBooks.requireRight(queue);
    queue.act("redrive", "m1").expect(200);
    assertThat(nack(queue, queue.take(), Map.of("final", false))).isEqualTo("SCHEDULED");
  }

  @Test
  void limitOfDeadLettersApplies(RestQueue queue) {
    queue.put(Map.of("maxDeadLetterMessages", 1)).expect(200);
    queue.enqueueAll(List.of("m1", "m2"));

    assertThat(nack(queue, queue.take(), FINAL)).isEqualTo("DEAD_LETTERED");
    assertThat(nack(queue, queue.take(), FINAL)).isEqualTo("PENDING_DEAD_LETTER");
    QueueBooks.requireRight(queue);
  }

  @Test
  void staleTokenAndOtherSettlementsParkNothing(RestQueue queue) {
    queue.enqueue("m1").expect(201);
    RestQueue.Given stale = queue.take();
    queue.result("release", stale);
    List<String> present = List.of(queue.take().token());

    assertThat(nack(queue, stale, FINAL)).isEqualTo("STALE_LEASE");
    for (String how : List.of("renew", "release")) {
      assertThat(queue.settle(how, present, Map.of("final", true)).text())
          .contains("VALIDATION_FAILED");
    }

    assertThat(queue.state("m1")).isEqualTo("LEASED");
  }

  @Test
  void eventIsParkedAtOnce(RestGroup group) {
    group.publish("e1", "e2");

    assertThat(group.result("nack", group.take(), FINAL)).isEqualTo("DEAD_LETTERED");
    assertThat(group.result("nack", group.take(), Map.of("final", false))).isEqualTo("SCHEDULED");

    JsonNode letters = group.deadLetters("").expect(200).json();
    assertThat(letters.findValuesAsText("eventId")).containsExactly("e1");
    assertThat(letters.findValuesAsText("reason")).containsExactly("UNKNOWN_ITEM");
  }

  private static String nack(RestQueue queue, RestQueue.Given delivery, Map<String, ?> fields) {
    return RestQueue.results(queue.settle("nack", List.of(delivery.token()), fields)).get(0);
  }
}
