package io.restante.test.protection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A forward or a redrive moves protected parts only to a queue that protects them too. */
class ProtectedMovesIT {
  private static final Map<String, ?> CARD = protecting("/card");
  private static final Map<String, ?> PAYMENT = Map.of("payload", Map.of("card", 1));

  private final TestDomain domain = TestDomain.newDomain();
  private final RestClient trusted =
      domain.principalWith("admin", "protected:read", "protected:write").client();
  private final RestQueue source = RestQueue.in(domain, CARD).as(trusted);
  private final RestQueue target = RestQueue.in(domain, protecting("/other")).as(trusted);
  private final String forward = source.path() + "/forward";
  private final Map<String, ?> toTarget = Map.of("domain", target.domain(), "queue", target.name());

  @Test
  void eachWayIsRefusedUntilTheTargetProtectsTheParts() {
    source.enqueue("m", PAYMENT).expect(201);
    source.parkAll();

    assertThat(
            List.of(
                trusted.put(forward, toTarget),
                source.startRedrive(Map.of("max", 1, "to", target.name(), "dryRun", true)),
                source.startRedrive(Map.of("max", 1, "to", target.name())),
                move("m")))
        .allSatisfy(
            reply ->
                assertThat(Refusals.require(reply, 409, "CONFLICT").text("detail"))
                    .contains(target.resource() + " does not protect"));

    target.put(protecting("/card", "/other")).expect(200);
    move("m").expect(200);
    assertThat(target.as(domain.admin()).payload("m").json().required("payload")).isEmpty();
  }

  @Test
  @Tag("slow")
  void forwardWaitsWhileItsTargetProtectsLess() {
    target.put(CARD).expect(200);
    trusted.put(forward, toTarget).expect(201);
    try {
      target.put(protecting()).expect(200);
      source.enqueue("m", PAYMENT).expect(201);

      await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> trusted.get(forward).json().at("/failing/code").asText().equals("CONFLICT"));
      assertThat(target.counter("storedMessages")).isZero();

      target.put(CARD).expect(200);
      assertThat(target.take(Map.of("waitSeconds", 25)).payload().has("card")).isTrue();
    } finally {
      trusted.delete(forward);
    }
  }

  @Test
  @Tag("slow")
  void redriveJobWaitsWhileItsTargetProtectsLess() {
    target.put(CARD).expect(200);
    target.put(Map.of("maxStoredMessages", 1)).expect(200);
    target.enqueue("filler").expect(201);
    source.enqueue("m", PAYMENT).expect(201);
    source.parkAll();
    String job = source.startRedrive(Map.of("max", 1, "to", target.name())).text("jobId");

    target.put(Map.of("protected", Map.of(), "maxStoredMessages", 10)).expect(200);

    await()
        .during(Duration.ofSeconds(5))
        .atMost(Duration.ofSeconds(10))
        .until(() -> target.inspect("m").status() == 404);
    target.put(CARD).expect(200);
    assertThat(source.awaitRedrive(job).path("redriven").asInt()).isEqualTo(1);
  }

  private Reply move(String messageId) {
    return trusted.post(
        source.path() + "/messages/" + messageId + "/redrive",
        source.withVersion(messageId, Map.of("to", target.name())));
  }

  private static Map<String, ?> protecting(String... fields) {
    return Map.of("protected", Map.of("fields", List.of(fields)));
  }
}
