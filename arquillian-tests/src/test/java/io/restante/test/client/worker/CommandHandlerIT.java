package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.request.AtomicCommand;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.WriteOptions;
import io.restante.test.group.RestGroup;
import io.restante.test.proxy.Fault;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Handlers that return an atomic command. */
class CommandHandlerIT extends WorkerCase {
  private final RestQueue orders = RestQueue.in(domain, Map.of("maxAttempts", 1));
  private final RestQueue shipping = RestQueue.in(domain, Map.of("maxStoredMessages", 1));
  private final AtomicInteger runs = new AtomicInteger();

  @BeforeEach
  void enqueue() {
    orders.enqueue("m").expect(201);
  }

  @Test
  void aRevisionConflictRunsTheHandlerAgainUnderTheSameLease() {
    RestCollection stock = RestCollection.in(domain, Map.of());
    RecordAddress lamp =
        new RecordAddress(new CollectionAddress(stock.domain(), stock.name()), "lamp");
    long revision = RestCollection.revision(stock.write("lamp", 5));
    Set<Long> fences = ConcurrentHashMap.newKeySet();

    client
        .worker(address(orders))
        .commandHandler(
            message -> {
              fences.add(message.fence());
              return ship().put(lamp, "4", new WriteOptions(runs.get() == 1 ? 0 : revision, null));
            })
        .start();

    awaitState(orders, "m", "ACKED");
    assertThat(shipping.take().messageId()).isEqualTo("run-2");
    assertThat(fences).hasSize(1);
  }

  @Test
  void aCommandIsRepeatedUntilThereIsRoom() {
    shipping.enqueue("full").expect(201);
    client.worker(address(orders)).commandHandler(message -> ship()).start();
    eventually(() -> assertThat(events.failureCodes).contains("RESOURCE_EXHAUSTED"));

    shipping.act("cancel", "full").expect(200);

    awaitState(orders, "m", "ACKED");
    assertThat(shipping.take().messageId()).isEqualTo("run-1");
  }

  @Test
  void aCommandWithoutRoomEndsAtTheHandlerTimeout() {
    shipping.enqueue("full").expect(201);
    client
        .worker(address(orders))
        .handlerTimeout(Duration.ofMillis(200))
        .commandHandler(message -> ship())
        .start();

    awaitState(orders, "m", "DEAD_LETTERED");
    assertThat(orders.inspect("m").text()).contains("TOO_SLOW");
  }

  @Test
  void anotherRefusalNacksWithItsCode() {
    OutgoingMessage nowhere =
        OutgoingMessage.of(new QueueAddress(domain.domain(), "absent"), "x", "1");
    client.worker(address(orders)).commandHandler(message -> ship().enqueue(nowhere)).start();

    awaitState(orders, "m", "DEAD_LETTERED");
    assertThat(orders.inspect("m").text()).contains("NOT_FOUND");
    assertThat(shipping.counter("storedMessages")).isZero();
  }

  @Test
  void aCommandHasNoEffectAfterItsLeaseIsLost() {
    client
        .worker(address(orders))
        .commandHandler(
            message -> {
              orders.act("cancel", "m").expect(200);
              return ship();
            })
        .start();

    eventually(() -> assertThat(events.lostLeases).hasValue(1));
    assertThat(shipping.counter("storedMessages")).isZero();
  }

  @Test
  void theCommandOfAGroupSurvivesALostAnswer() throws IOException {
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    group.publish("e");

    clientWith("/commands", once(Fault.CUT_AFTER_ANSWER))
        .worker(address(group))
        .commandHandler(event -> ship())
        .start();

    eventually(() -> assertThat(events.outcomes).containsExactly(HandlerOutcome.ACKNOWLEDGED));
    assertThat(group.counter("checkpoint")).isOne();
    assertThat(shipping.take().messageId()).isEqualTo("run-1");
  }

  private AtomicCommand ship() {
    return AtomicCommand.create()
        .enqueue(OutgoingMessage.of(address(shipping), "run-" + runs.incrementAndGet(), "{}"));
  }
}
