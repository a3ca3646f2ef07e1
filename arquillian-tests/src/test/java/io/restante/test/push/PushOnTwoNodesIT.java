package io.restante.test.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.group.RestGroup;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TwoNodes;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Two nodes that push the same queue and the same group, and end during their calls. */
@OnTwoNodes
class PushOnTwoNodesIT extends PushCase {
  private final OwnServer nodes = TwoNodes.running();

  PushOnTwoNodesIT() {
    super(TwoNodes.running().admin(0));
  }

  @Test
  void eachMessageArrivesAfterAKillAndAStopCountsNoAttempt() {
    Set<String> accepted = ConcurrentHashMap.newKeySet();
    endpoint.answering(
        call -> {
          String id = idOf(json(call.getRequestBody().readAllBytes()));
          hold(call);
          accepted.add(id);
        });
    RestQueue queue = RestQueue.in(domain, Map.of("retryBaseMillis", 1));
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of("retryBaseMillis", 1));
    queue.enqueueAll(ids("m", 100));
    group.topic().publishAll(ids("e", 100));
    Map<String, ?> settings = Map.of("concurrency", 4, "timeoutSeconds", 5);
    push(queue, settings).expect(201);
    push(group, settings).expect(201);
    eventually(
        () ->
            assertThat(queue.counter("inFlightMessages") + group.counter("unfinished"))
                .as("calls of both nodes")
                .isGreaterThanOrEqualTo(16));

    nodes.node(1).kill();
    answer.complete(204);

    awaitFinished(queue);
    awaitFinished(group);
    assertThat(accepted).containsAll(ids("m", 100)).containsAll(ids("e", 100));
    assertThat(endpoint.calls()).anyMatch(call -> json(call).path("attempt").asInt() > 1);

    requireStopToWaitForAnAnswerAndToReleaseTheRest();
  }

  /** The endpoint answers one call when the stop has begun, and the other never. */
  private void requireStopToWaitForAnAnswerAndToReleaseTheRest() {
    RestQueue queue = RestQueue.in(domain, ONE_ATTEMPT);
    CompletableFuture<Integer> soon = new CompletableFuture<>();
    CompletableFuture<Integer> never = new CompletableFuture<>();
    endpoint.answering(
        call ->
            call.sendResponseHeaders(
                (idOf(json(call.getRequestBody().readAllBytes())).equals("soon") ? soon : never)
                    .join(),
                -1));
    queue.enqueueAll(List.of("soon", "never"));
    push(queue, Map.of("url", endpoint.url("/stop"), "timeoutSeconds", 150)).expect(201);
    endpoint.awaitCalls("/stop", 2);
    ServerLog log = ServerLog.fromNow(nodes, 0);

    CompletableFuture<Void> stop = CompletableFuture.runAsync(nodes.node(0)::stop);
    eventually(
        () ->
            assertThat(log.lines())
                .anyMatch(line -> line.contains("Unregistered web context: '/restante'")));
    soon.complete(204);
    stop.join();

    endpoint.answering(204);
    never.complete(204);
    TwoNodes.running();
    awaitFinished(queue);
    assertThat(endpoint.callsTo("/stop"))
        .map(call -> idOf(json(call)))
        .containsExactlyInAnyOrder("soon", "never", "never");
  }
}
