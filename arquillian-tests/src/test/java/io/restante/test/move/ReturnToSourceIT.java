package io.restante.test.move;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.commit.Steps;
import io.restante.test.contract.OwnResources;
import io.restante.test.ctl.Ctl;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import io.restante.test.subqueue.Sends;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A redrive with {@code toSource} returns the copies in a dead-letter queue. */
@Tag("slow")
@ExtendWith(OwnResources.class)
record ReturnToSourceIT(TestDomain domain, RestQueue source, RestQueue dead) {
  private static final Map<String, ?> ALL = Map.of("max", 1_000, "toSource", true);

  @Test
  void copyReturnsWithItsKeyAndMovesAgainAfterASecondFailure() {
    source.put(Map.of("deadLetterQueue", dead.name(), "ordering", "STRICT_PER_KEY")).expect(200);
    source.enqueue("m", Map.of("orderingKey", "k", "headers", Map.of("a", "b"))).expect(201);
    source.parkAll();
    RestQueue.Given copy = dead.take(Map.of("waitSeconds", 20));
    assertThat(redrive(dead, copy.id()).expect(409).text()).contains("LEASED");
    dead.result("release", copy);

    assertThat(dead.act("redrive", copy.id()).expect(409).text()).contains("toSource");
    redrive(dead.as(domain.principalWith("deadletter:redrive", "queue:enqueue")), copy.id())
        .expect(403);
    redrive(dead.as(domain.principalWith("deadletter:redrive", "queue:consume")), copy.id())
        .expect(403);
    assertThat(redrive(dead, copy.id()).expect(200).text("reason")).isEqualTo("MOVED");
    redrive(dead, copy.id()).expect(409);

    RestQueue.Given back = source.take();
    assertThat(source.inspect(back.id()).text("orderingKey")).isEqualTo("k");
    assertThat(source.payload(back.id()).json().path("headers").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("a", "restanteSourceId");
    source.result("nack", back, Map.of("final", true));
    assertThat(dead.take(Map.of("waitSeconds", 20)).payload().path("of").asText()).isEqualTo("m");
  }

  @Test
  void jobReturnsEachCopyToItsOwnSourceAndWaitsForRoom(RestQueue other) {
    dead.enqueue("own").expect(201);
    fail(other, 2);
    dead.parkAll();
    fail(source, 250);
    source.put(Map.of("maxStoredMessages", 120)).expect(200);
    assertThat(
            dead.startRedrive(Map.of("max", 999, "toSource", true, "dryRun", true))
                .expect(200)
                .text("redriven"))
        .isEqualTo("252");

    String job = dead.startRedrive(ALL).expect(202).text("jobId");
    patiently().until(() -> source.counter("storedMessages") == 120);
    source.put(Map.of("maxStoredMessages", 999)).expect(200);

    assertThat(dead.awaitRedrive(job).toString())
        .contains("\"redriven\":252", "\"skipped\":0", "\"toSource\":true");
    assertThat(Steps.faults(dead)).isEmpty();
    assertThat(Steps.faults(source)).isEmpty();
    assertThat(source.drain()).hasSize(250);
    assertThat(other.drain()).hasSize(2);
    assertThat(dead.counter("storedMessages")).isOne();
  }

  @Test
  void copiesThatCannotReturnStayAndOthersPassThem(
      RestQueue deleted, RestQueue unrelated, RestGroup group) {
    group.put(Map.of("deadLetterQueue", dead.name(), "maxAttempts", 1)).expect(200);
    group.publish("event");
    group.result("nack", group.take());
    patiently().until(() -> dead.counter("storedMessages") == 1);
    fail(deleted, 1);
    deleted.delete(true).expect(204);
    fail(unrelated, 1);
    unrelated.put(Map.of("deadLetterQueue", "")).expect(200);
    fail(source, 1);

    JsonNode job = dead.awaitRedrive(dead.startRedrive(ALL).expect(202).text("jobId"));

    assertThat(job.path("skippedFor").toString()).contains("\"CONFLICT\":2", "\"NOT_FOUND\":1");
    assertThat(source.drain()).hasSize(1);
    assertThat(dead.drain()).hasSize(3);
  }

  @Test
  void requestThatCannotWorkIsRefused() {
    dead.enqueue("own", Map.of("headers", Map.of("restanteSource", source.resource()))).expect(201);

    assertThat(redrive(dead, "own").expect(409).text()).contains("deadLetterQueue", "expiryQueue");
    dead.startRedrive(Map.of("max", 1, "toSource", true, "to", source.name())).expect(400);
    dead.startRedrive(Map.of("max", 1, "toSource", true, "filter", Map.of("reason", "X")))
        .expect(400);
  }

  @Test
  void restantectlReturnsCopies(@TempDir Path directory) {
    fail(source, 3);
    RestQueue.Given copy = dead.take();
    dead.result("release", copy);
    Ctl ctl = Ctl.of(domain, directory);
    String command = "dead-letters redrive " + dead.name() + " --to-source ";

    ctl.ok(command + "--id " + copy.id());
    assertThat(ctl.ok(command + "--all")).contains("Redrove 2");

    assertThat(source.drain()).hasSize(3);
  }

  private void fail(RestQueue queue, int messages) {
    queue.put(Map.of("deadLetterQueue", dead.name())).expect(200);
    Sends.all(queue, "m", messages, i -> Map.of());
    queue.parkAll();
    patiently().until(() -> queue.counter("storedMessages") == 0);
  }

  private Reply redrive(RestQueue as, String id) {
    return as.caller()
        .post(
            dead.path() + "/messages/" + id + "/redrive",
            dead.withVersion(id, Map.of("toSource", true)));
  }
}
