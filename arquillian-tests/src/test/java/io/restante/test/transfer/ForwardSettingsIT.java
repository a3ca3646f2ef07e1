package io.restante.test.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The routes that set, show and delete a forward. */
class ForwardSettingsIT extends ForwardCase {

  @Test
  void putReplacesTheWholeForwardAndEachChangeIsAudited() {
    TestPrincipal operator = paris.principal(grants());
    Reply created = forward(source, target, Map.of("prefix", "paris.")).expect(201);
    assertThat(Stream.of("domain", "queue", "prefix").map(created::text))
        .containsExactly(target.domain(), target.name(), "paris.");

    Reply replaced = forward(source.as(operator), target).expect(200);

    assertThat(replaced.json().fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("createdAt", "domain", "etag", "queue", "runsAs");
    assertThat(replaced.text("runsAs")).isEqualTo(operator.id());
    assertThat(replaced.text("createdAt")).isEqualTo(created.text("createdAt"));
    assertThat(readForward(source.as(operator)).json()).isEqualTo(replaced.json());
    deleteForward(source.as(operator)).expect(204);
    Refusals.require(readForward(source), 404, "NOT_FOUND");
    Refusals.require(deleteForward(source), 404, "NOT_FOUND");
    assertThat(paris.admin().get("/admin/audit?domain=" + paris.domain()).json().path("records"))
        .filteredOn(entry -> entry.path("resource").asText().equals("queues/" + source.name()))
        .extracting(entry -> entry.path("action").asText())
        .containsOnlyOnce("forward.create", "forward.change", "forward.delete");
  }

  @Test
  void wrongSettingsAreRefused() {
    RestQueue missing = RestQueue.named(berlin, "missing");
    String path = source.path() + "/forward";

    Refusals.requireInvalid(paris.admin().put(path, Map.of("queue", "orders")), "domain");
    Refusals.requireInvalid(paris.admin().put(path, Map.of("domain", "main")), "queue");
    Refusals.requireInvalid(forward(source, source), "queue");
    Refusals.requireInvalid(forward(source, RestQueue.in(berlin, STRICT)), "queue");
    Refusals.requireInvalid(forward(source, target, Map.of("peer", "unknown")), "peer");
    Refusals.requireInvalid(forward(source, target, Map.of("prefix", "p".repeat(65))), "prefix");
    Refusals.require(forward(source, missing), 404, "NOT_FOUND");
    Refusals.require(forward(missing, target), 404, "NOT_FOUND");

    readForward(source).expect(404);
  }

  @Test
  void putNeedsEachOfTheThreeGrantsAndDoesNotRevealWhichQueuesExist() {
    for (String missing : List.of("transfer:operate", "queue:consume", "queue:enqueue")) {
      RestQueue refused = source.as(paris.principal(grants(missing)));

      Refusals.require(forward(refused, target), 403, "FORBIDDEN");
      Refusals.require(forward(refused, RestQueue.named(berlin, "missing")), 403, "FORBIDDEN");
    }
  }

  @Test
  void getAndDeleteNeedOnlyTheGrantToOperate() {
    RestQueue refused = source.as(paris.principal(grants("transfer:operate")));
    RestQueue allowed = source.as(paris.principal(grants("queue:consume", "queue:enqueue")));
    forward(source, target).expect(201);

    Refusals.require(readForward(refused), 403, "FORBIDDEN");
    Refusals.require(deleteForward(refused), 403, "FORBIDDEN");
    readForward(allowed).expect(200);
    deleteForward(allowed).expect(204);
  }

  @Test
  void forwardIsDeletedWithItsQueueAndANewQueueHasOtherOrigins() {
    source.enqueue("m1").expect(201);
    forward(source, target).expect(201);
    awaitEmpty(source);

    deleteQueue(source);
    source.put(Map.of()).expect(201);
    source.enqueue("m1").expect(201);

    forward(source, target).expect(201);
    awaitParked(source, "m1", "CONFLICT");
  }
}
