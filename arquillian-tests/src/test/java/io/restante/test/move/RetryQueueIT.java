package io.restante.test.move;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.queue.RestQueue;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** With {@code maxMoves}, a copy takes further routes. */
@Tag("slow")
@ExtendWith(OwnResources.class)
record RetryQueueIT(TestDomain domain, RestQueue orders, RestQueue retry) {
  @Test
  void failedMessageComesBackWithItsKeyUntilItHasNoMovesLeft() {
    orders
        .put(Map.of("deadLetterQueue", retry.name(), "maxMoves", 3, "ordering", "STRICT_PER_KEY"))
        .expect(200);
    retry
        .put(Map.of("expiryQueue", orders.name(), "defaultTtlSeconds", 1, "maxMoves", 3))
        .expect(200);
    orders.enqueueOrdered("m", "customer-7").expect(201);
    orders.parkAll();

    RestQueue.Given back = orders.take(Map.of("waitSeconds", 20));
    assertThat(orders.inspect(back.id()).text("orderingKey")).isEqualTo("customer-7");
    assertThat(orders.payload(back.id()).json().at("/headers/restanteSourceId").asText())
        .isEqualTo("m");
    orders.result("nack", back, Map.of("final", true));
    patiently().until(() -> retry.counter("expiredMessages") == 2);
    retry.enqueue("later").expect(201);

    assertThat(orders.take(Map.of("waitSeconds", 20)).payload().path("of").asText())
        .isEqualTo("later");
    assertThat(retry.counter("deadLetterMessages")).isOne();
    RestQueue readerOfOrders =
        retry.as(
            domain.principal(
                domain.grant("queue:manage", retry.resource()),
                domain.grant("queue:read", orders.resource())));
    readerOfOrders.put(Map.of("maxMoves", 4)).expect(403);
    retry.put(Map.of("maxMoves", 4)).expect(200);
    assertThat(orders.take(Map.of("waitSeconds", 20)).id()).startsWith("4x-moved-");
  }

  @Test
  void settingHasAMaximum() {
    assertThat(orders.put(Map.of("maxMoves", 1_001)).expect(400).text()).contains("0 to 1000");
  }
}
