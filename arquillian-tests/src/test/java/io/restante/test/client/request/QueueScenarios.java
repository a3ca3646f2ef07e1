package io.restante.test.client.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.Listing;
import io.restante.client.request.QueueRequests;
import io.restante.error.ErrorCode;
import io.restante.queue.Delivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.ParkedHead;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.RetryJitter;
import io.restante.queue.RetryPolicy;
import io.restante.queue.Settlement;
import io.restante.test.fixture.TestDomain;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Calls each route of queues, for {@link EveryRouteIT}. */
public record QueueScenarios(RestanteClient client, TestDomain fixture) {
  public Stream<Executable> all() {
    return Stream.of(
        this::manage,
        this::sendAndSettle,
        this::listAndPurge,
        this::redrive,
        this::forward,
        this::push);
  }

  private void manage() {
    QueueRequests queues = client.queues();
    QueueAddress queue = new QueueAddress(fixture.domain(), "managed");
    QueuePolicy policy =
        QueuePolicy.builder()
            .maxAttempts(2)
            .maxStoredMessages(30)
            .maxStoredBytes(40_000)
            .maxInFlightMessages(5)
            .maxInFlightBytes(6_000)
            .maxLeaseSeconds(70)
            .retry(new RetryPolicy(800, 900, 1.5, RetryJitter.NONE))
            .maxDeadLetterMessages(10L)
            .maxDeadLetterBytes(11_000L)
            .ordering(QueueOrdering.STRICT_PER_KEY)
            .parkedHead(ParkedHead.BLOCK)
            .payloadLimitBytes(1_200)
            .build();
    assertThat(queues.put(queue, policy).policy()).isEqualTo(policy);
    assertThat(queues.pause(queue).paused()).isTrue();
    assertThat(queues.list(fixture.domain()).where("state", "PAUSED"))
        .extracting(QueueState::address)
        .containsExactly(queue);
    assertThat(queues.resume(queue)).isEqualTo(queues.find(queue).orElseThrow());
    queues.delete(queue, false);
    assertThat(queues.find(queue)).isEmpty();
  }

  private void sendAndSettle() {
    QueueRequests queues = client.queues();
    QueueAddress queue = create("settled");
    queues.enqueue(OutgoingMessage.of(queue, "m1", "[1.50]"));
    Delivery first = queues.receive(queue, ReceiveRequest.of(1), Duration.ZERO).get(0);
    assertThat(first.payload()).isEqualTo("[1.50]");
    DeliverySettlement lease =
        new DeliverySettlement(first.token(), Duration.ofMinutes(2), null, false);
    assertThat(queues.settle(queue, Settlement.RENEW, lease)).isEqualTo(MessageState.LEASED);
    assertThat(queues.settle(queue, Settlement.RELEASE, lease)).isEqualTo(MessageState.READY);

    QueueAddress missing = new QueueAddress(fixture.domain(), "missing");
    var lanes = queues.receive(Map.of(queue, ReceiveRequest.of(1), missing, ReceiveRequest.of(1)));
    assertThat(lanes.get(missing).failure().code()).isEqualTo(ErrorCode.NOT_FOUND);
    String token = lanes.get(queue).orThrow().get(0).token();
    assertThat(queues.settleAsync(queue, Settlement.ACK, DeliverySettlement.of(token)).join())
        .isEqualTo(MessageState.ACKED);
  }

  private void listAndPurge() {
    QueueRequests queues = client.queues();
    QueueAddress queue = create("listed");
    queues.enqueue(
        Stream.of("m1", "m2", "m3").map(id -> OutgoingMessage.of(queue, id, "1")).toList());
    assertThat(queues.subqueues(queue).number("total")).isZero();
    assertThat(queues.consumers(queue).objects("consumers")).isEmpty();
    Listing<JsonObject> messages = queues.messages(queue).pageSize(2);
    assertThat(messages.page().items()).hasSize(2);
    assertThat(messages)
        .extracting(message -> message.text("messageId"))
        .containsExactly("m1", "m2", "m3");
    assertThatThrownBy(() -> queues.park(queue, "m1", version(queue)))
        .hasMessageStartingWith("CONFLICT");
    assertThat(queues.findPayload(queue, "m1").orElseThrow().json("payload")).isEqualTo("1");
    assertThat(queues.cancel(queue, "m1", version(queue)).text("state")).isEqualTo("CANCELLED");
    Instant last = queues.findMessage(queue, "m3").orElseThrow().instant("enqueuedAt");
    assertThat(queues.purge(queue, last.plusMillis(1)).number("purged")).isEqualTo(2);
  }

  private void redrive() {
    QueueRequests queues = client.queues();
    QueueAddress queue = create("redriven");
    queues.enqueue(OutgoingMessage.of(queue, "m1", "1"));
    String token = queues.receive(queue, ReceiveRequest.of(1), Duration.ZERO).get(0).token();
    queues.settle(queue, Settlement.NACK, new DeliverySettlement(token, null, "BROKEN", true));
    assertThat(queues.deadLetters(queue))
        .extracting(letter -> letter.text("messageId"))
        .containsExactly("m1");
    assertThat(queues.redrive(queue, "m1", version(queue)).text("state")).isEqualTo("READY");
    String job = queues.startRedrive(queue, JsonObject.of("max", 1)).text("jobId");
    assertThat(queues.findRedrive(queue, job)).isPresent();
  }

  private void forward() {
    QueueRequests queues = client.queues();
    QueueAddress queue = create("forwarded");
    queues.putForward(
        queue, JsonObject.of("domain", fixture.domain()).with("queue", create("target").queue()));
    assertThat(queues.findForward(queue)).isPresent();
    queues.deleteForward(queue);
    assertThat(queues.findForward(queue)).isEmpty();
  }

  private void push() {
    JsonObject settings = JsonObject.of("url", "http://127.0.0.1:9/");
    QueueAddress queue = create("pushed");
    GroupAddress group = new GroupAddress(new TopicAddress(fixture.domain(), "pushed"), "g");
    client.topics().put(group.topic());
    client.groups().put(group);

    assertThat(client.queues().putPush(queue, settings).text("secret")).startsWith("whsec_");
    assertThat(client.groups().putPush(group, settings).text("secret")).startsWith("whsec_");
    assertThat(client.queues().pushes(fixture.domain()))
        .containsExactly(
            client.queues().findPush(queue).orElseThrow(),
            client.groups().findPush(group).orElseThrow());
    client.queues().deletePush(queue);
    client.groups().deletePush(group);
    assertThat(client.queues().pushes(fixture.domain())).isEmpty();
  }

  private QueueAddress create(String name) {
    return client.queues().put(new QueueAddress(fixture.domain(), name)).address();
  }

  private JsonObject version(QueueAddress queue) {
    JsonObject message = client.queues().findMessage(queue, "m1").orElseThrow();
    return JsonObject.of("expectedStateVersion", message.number("stateVersion"))
        .with("expectedGeneration", message.number("generation"));
  }
}
