package io.restante.test.queue;

import static io.restante.test.queue.ForwardedReports.FORGED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.restante.client.RestanteClient;
import io.restante.queue.Delivery;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.VerifiedSender;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.message.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only the forward of a mailbox gives a message a verified sender, and the message keeps it. */
class VerifiedSenderIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = RestQueue.in(domain, Map.of());

  @Test
  void payloadRouteAndEachAttemptShowTheSenderButTheMessageRouteDoesNot() {
    ForwardedReports reports = reports();

    JsonNode first = next(queue);
    assertVerified(first, reports);
    assertVerified(queue.payload(id(first)).expect(200).json(), reports);
    assertThat(queue.inspect(id(first)).expect(200).text())
        .doesNotContain("verifiedSender", reports.device());
    settle(queue, "release", first, Map.of());
    assertVerified(next(queue), reports);
  }

  @Test
  void producerCannotSetItByHeadersOfAMessageACommandOrAnEvent() {
    queue.enqueue("single", Map.of("headers", FORGED)).expect(201);
    Map<String, Object> member =
        RestQueue.message("member", Map.of("queue", queue.name(), "headers", FORGED));
    domain
        .admin()
        .withKey(TestDomain.unique("key"))
        .post("/domains/" + domain.domain() + "/commands", Map.of("messages", List.of(member)))
        .expect(200);
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publish("event", Map.of("headers", FORGED)).expect(201);

    assertOnlyOtherHeader(queue.payload("single").expect(200).json());
    assertOnlyOtherHeader(next(queue));
    assertOnlyOtherHeader(next(queue));
    assertOnlyOtherHeader(topic.read(1).expect(200).json());
  }

  @Test
  void producerCannotSetItByTheFields() {
    queue.enqueue("m", Map.of("verifiedSender", "boss")).expect(400);
    queue.enqueue("m", Map.of("verifiedDevice", "safe")).expect(400);

    assertThat(queue.counter("storedMessages")).isZero();
  }

  @Test
  void peerCannotSetItByHeadersOrAnEncoding() {
    Message message = Message.Factory.create();
    message.setApplicationProperties(new ApplicationProperties(new HashMap<>(FORGED)));
    message.setBody(new AmqpValue("text"));
    byte[] buffer = new byte[1_024];
    int length = message.encode(buffer, 0, buffer.length);
    Map<String, Object> encoded = new HashMap<>();
    encoded.put("origin", Map.of("id", "first", "hops", 1));
    encoded.put("payload", NullNode.getInstance());
    encoded.put("amqp", Base64.getEncoder().encodeToString(Arrays.copyOf(buffer, length)));

    queue.enqueue("encoded", encoded).expect(201);
    queue
        .enqueue("plain", Map.of("origin", Map.of("id", "second", "hops", 1), "headers", FORGED))
        .expect(201);

    assertOnlyOtherHeader(next(queue));
    assertOnlyOtherHeader(next(queue));
  }

  @Test
  @Tag("slow")
  void scheduleCannotSetIt() {
    Map<String, ?> item = Map.of("queue", queue.name(), "payload", 1, "headers", FORGED);
    domain
        .admin()
        .put(
            "/domains/" + domain.domain() + "/schedules/forging",
            Map.of("cron", "30 2 1 1 *", "send", item))
        .expect(201);
    domain
        .admin()
        .withKey(TestDomain.unique("key"))
        .post("/domains/" + domain.domain() + "/schedules/forging/run", null)
        .expect(201);

    assertOnlyOtherHeader(next(queue));
  }

  @Test
  @Tag("slow")
  void forwardOfAQueueKeepsButNeverSetsIt() {
    RestQueue target = RestQueue.in(domain, Map.of());
    ForwardedReports reports = reports();
    queue.enqueue("forged", Map.of("headers", FORGED)).expect(201);

    domain
        .admin()
        .put(queue.path() + "/forward", Map.of("domain", domain.domain(), "queue", target.name()))
        .expect(201);

    assertThat(List.of(next(target), next(target)))
        .satisfiesExactlyInAnyOrder(
            report -> assertVerified(report, reports), VerifiedSenderIT::assertOnlyOtherHeader);
  }

  @Test
  @Tag("slow")
  void forwardToAnotherDomainKeepsThePrincipalButNotTheNameOfTheDevice() {
    RestQueue target = RestQueue.in(TestDomain.newDomain(), Map.of());
    ForwardedReports reports = reports();

    RestClient.admin()
        .put(queue.path() + "/forward", Map.of("domain", target.domain(), "queue", target.name()))
        .expect(201);

    JsonNode report = next(target);
    assertThat(report.path("verifiedSender").asText()).isEqualTo(reports.principalId());
    assertThat(report.has("verifiedDevice")).isFalse();
  }

  @Test
  @Tag("slow")
  void selectorSeesOnlyTheVerifiedSender() {
    queue.enqueue("forged", Map.of("headers", FORGED)).expect(201);
    ForwardedReports reports = reports();

    assertThat(selected("restanteVerifiedSender = 'boss' OR restanteVerifiedDevice = 'safe'"))
        .isEmpty();
    assertThat(
            selected(
                "restanteVerifiedSender = '%s' AND restanteVerifiedDevice = '%s'"
                    .formatted(reports.principalId(), reports.device())))
        .hasSize(1)
        .doesNotContain("forged");
    assertThat(selected("restanteVerifiedSender IS NULL")).containsExactly("forged");
  }

  @Test
  @Tag("slow")
  void senderSurvivesARetryAndRedrivesToItsOwnAndAnotherQueue() {
    RestQueue other = RestQueue.in(domain, Map.of());
    ForwardedReports reports = reports();

    settle(queue, "nack", next(queue), Map.of());
    JsonNode retried = next(queue);
    assertThat(retried.path("attempt").asInt()).isEqualTo(2);
    assertVerified(retried, reports);

    settle(queue, "nack", retried, Map.of("final", true));
    assertVerified(queue.payload(id(retried)).expect(200).json(), reports);
    String withContent = queue.path() + "/dead-letters?includeContent=true";
    assertVerified(domain.admin().get(withContent).json().at("/deadLetters/0/content"), reports);
    redrive(queue, retried, Map.of());
    JsonNode redriven = next(queue);
    assertVerified(redriven, reports);

    settle(queue, "nack", redriven, Map.of("final", true));
    redrive(queue, redriven, Map.of("to", other.name()));
    assertVerified(next(other), reports);
  }

  @Test
  @Tag("slow")
  void senderSurvivesADeadLetterRouteAndTheReturnToTheSource() {
    RestQueue dead = RestQueue.in(domain, Map.of());
    queue.put(Map.of("deadLetterQueue", dead.name())).expect(200);
    ForwardedReports reports = reports();

    settle(queue, "nack", next(queue), Map.of("final", true));
    JsonNode copy = next(dead);
    assertVerified(copy, reports);

    settle(dead, "release", copy, Map.of());
    redrive(dead, copy, Map.of("toSource", true));
    assertVerified(next(queue), reports);
  }

  @Test
  @Tag("slow")
  void senderSurvivesTheMoveToAnExpiryQueue() {
    RestQueue expired = RestQueue.in(domain, Map.of());
    queue.put(Map.of("expiryQueue", expired.name(), "defaultTtlSeconds", 1)).expect(200);
    ForwardedReports reports = new ForwardedReports(queue, true);

    reports.submit();

    assertVerified(next(expired), reports);
  }

  @Test
  @Tag("slow")
  void redactedDeliveryHasTheSender() {
    queue.put(Map.of("protected", Map.of("fields", List.of("/card")))).expect(200);
    ForwardedReports reports =
        new ForwardedReports(queue.as(domain.principalWith("admin", "protected:write")), true);
    reports.deliver();

    JsonNode delivery = next(queue.as(domain.principalWith("queue:consume")));

    assertThat(delivery.path("payload").toString()).isEqualTo("{}");
    assertVerified(delivery, reports);
  }

  @Test
  @Tag("slow")
  void javaClientGetsTheSenderAndADeviceOnlyIfTheForwardNamesIt() {
    ForwardedReports named = reports();
    ForwardedReports unnamed = new ForwardedReports(queue, false);
    unnamed.deliver();
    queue.enqueue("forged", Map.of("headers", FORGED)).expect(201);

    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(TestServer.baseUri().toString())
            .token(TestServer::adminToken)
            .build()) {
      QueueAddress address = new QueueAddress(domain.domain(), queue.name());

      assertThat(client.queues().receive(address, ReceiveRequest.of(3), Duration.ZERO))
          .extracting(Delivery::verifiedSender)
          .containsExactlyInAnyOrder(
              new VerifiedSender(named.principalId(), named.device()),
              new VerifiedSender(unnamed.principalId(), null),
              null);
    }
  }

  /** Returns a device that has one report in the queue. */
  private ForwardedReports reports() {
    ForwardedReports reports = new ForwardedReports(queue, true);
    reports.deliver();
    return reports;
  }

  private List<String> selected(String selector) {
    return RestQueue.deliveries(queue.receive(Map.of("selector", selector, "maxMessages", 10)))
        .stream()
        .map(RestQueue.Given::messageId)
        .toList();
  }

  private static JsonNode next(RestQueue from) {
    return await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(2))
        .until(
            () -> from.receive(Map.of("waitSeconds", 20)).expect(200).json().path("deliveries"),
            deliveries -> !deliveries.isEmpty())
        .get(0);
  }

  private static void settle(RestQueue in, String how, JsonNode delivery, Map<String, ?> fields) {
    in.settle(how, List.of(delivery.path("token").asText()), fields).expect(200);
  }

  private static void redrive(RestQueue in, JsonNode delivery, Map<String, ?> fields) {
    String id = id(delivery);
    in.caller()
        .post(in.path() + "/messages/" + id + "/redrive", in.withVersion(id, fields))
        .expect(200);
  }

  private static String id(JsonNode delivery) {
    return delivery.path("messageId").asText();
  }

  private static void assertVerified(JsonNode message, ForwardedReports reports) {
    assertThat(message.path("verifiedSender").asText()).isEqualTo(reports.principalId());
    assertThat(message.path("verifiedDevice").asText()).isEqualTo(reports.device());
    assertThat(message.path("headers").toString()).doesNotContain("restanteVerified");
  }

  private static void assertUnverified(JsonNode message) {
    assertThat(message.toString()).doesNotContainIgnoringCase("verified");
  }

  private static void assertOnlyOtherHeader(JsonNode message) {
    assertUnverified(message);
    assertThat(message.findPath("headers").path("other").asText()).isEqualTo("kept");
  }
}
