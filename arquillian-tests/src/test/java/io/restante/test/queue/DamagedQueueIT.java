package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queues with damaged rows. Only the requests that need these rows fail. */
@ExtendWith(OwnResources.class)
record DamagedQueueIT(RestQueue queue) {

  @AfterEach
  void requireConsistentQueue() {
    QueueBooks.requireRight(queue);
  }

  @Test
  void damagedMessageCanBeCancelled() {
    queue.enqueue("damaged").expect(201);
    QueueRows.change(queue, "UPDATE queue_body SET body = REVERSE(body) WHERE queue_id = %d");

    queue.act("cancel", "damaged").expect(200);

    assertThat(RestQueue.deliveries(queue.receive())).isEmpty();
  }

  @Test
  void acknowledgementThatWouldMakeACounterNegativeIsRefused() {
    queue.enqueue("m1").expect(201);
    Given held = queue.take();
    String inFlight = "UPDATE queue_counter SET in_flight_messages = %s WHERE queue_id = %%d";
    QueueRows.change(queue, inFlight.formatted(0));

    assertThat(queue.settle("ack", held).expect(503).code()).isEqualTo("RECOVERY_REQUIRED");
    assertThat(queue.state("m1")).isEqualTo("LEASED");

    QueueRows.change(queue, inFlight.formatted(1));
    assertThat(queue.result("ack", held)).isEqualTo("ACKED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ack", "nack", "renew", "release"})
  void deliveryTokensAreInvalidAtOnceAfterARestore(String how) {
    queue.enqueue("m1").expect(201);
    Given before = queue.take();

    restore();

    assertThat(queue.result(how, before)).isEqualTo("TOKEN_INVALID");
    assertThat(queue.state("m1")).isEqualTo("LEASED");
  }

  @Test
  void atomicCommandRefusesATokenAtOnceAfterARestore() {
    queue.enqueue("m1").expect(201);
    List<?> acks = List.of(Map.of("queue", queue.name(), "token", queue.take().token()));

    restore();

    String commands = "/domains/" + queue.domain() + "/commands";
    assertThat(queue.caller().post(commands, Map.of("acks", acks)).code())
        .isEqualTo("TOKEN_INVALID");
    assertThat(queue.state("m1")).isEqualTo("LEASED");
  }

  @Test
  void firstReceiveAfterARestoreGetsAValidToken() {
    queue.enqueue("m1").expect(201);
    queue.enqueue("m2").expect(201);
    Given before = queue.take();

    restore();
    Given after = queue.take();

    assertThat(queue.result("ack", after)).isEqualTo("ACKED");
    assertThat(queue.result("ack", before)).isEqualTo("TOKEN_INVALID");
  }

  /** The node remembers another incarnation than that of the token and the database. */
  @Test
  void tokenOfAnIncarnationThatTheNodeDoesNotKnowYetIsValid() {
    queue.enqueue("m1").expect(201);
    Given issued = queue.take();
    String incarnation =
        Rows.texts("SELECT incarnation FROM queue WHERE name = ?", queue.name()).get(0);
    restore();
    queue.receive().expect(200);
    assertThat(queue.result("ack", issued)).isEqualTo("TOKEN_INVALID");

    QueueRows.change(queue, "UPDATE queue SET incarnation = '" + incarnation + "' WHERE id = %d");

    assertThat(queue.result("ack", issued)).isEqualTo("ACKED");
  }

  /** Gives the queue a new incarnation, as {@code POST /admin/restored} does on any node. */
  private void restore() {
    QueueRows.change(queue, "UPDATE queue SET incarnation = UUID() WHERE id = %d");
  }
}
