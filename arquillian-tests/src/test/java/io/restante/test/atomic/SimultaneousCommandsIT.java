package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import io.restante.test.idempotency.Replays;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/**
 * The same atomic command, sent 64 times at once to two nodes. It has one effect and one receipt.
 */
@OnTwoNodes
class SimultaneousCommandsIT {
  private static final int REQUESTS = 64;

  private final OwnServer own = TwoNodes.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final Workspace work = Workspace.in(domain);

  @Test
  void requestsWithOneIdempotencyKeyHaveOneEffect() {
    List<Reply> replies = atOnce(work.outputs("order"), i -> node(i).withKey("one"));

    requireOnlyEffectOf(Replays.requireOneEffect(replies));
  }

  @Test
  void requestsWithOneDeliveryHaveOneEffect() {
    RestQueue input = RestQueue.in(domain, Map.of());
    input.enqueue("order").expect(201);
    Given delivery = input.take(Map.of("leaseSeconds", 300));

    List<Reply> replies = atOnce(work.completion(input, delivery), this::node);

    Reply first = requireOneFirst(replies);
    assertThat(replies)
        .extracting(reply -> reply.text("committedAt"))
        .containsOnly(first.text("committedAt"));
    assertThat(replies).filteredOn(reply -> reply.json().has("records")).containsExactly(first);
    assertThat(input.state("order")).isEqualTo("ACKED");
    requireOnlyEffectOf(first);
  }

  @Test
  void requestsWithOneInboxKeyAndDifferentIdempotencyKeysHaveOneEffect() {
    Map<String, Object> command = work.outputs("order");
    command.put("inbox", work.record("handled", Map.of()));

    List<Reply> replies = atOnce(command, i -> node(i).withKey("key-" + i));

    Reply first = requireOneFirst(replies);
    assertThat(replies.stream().map(SimultaneousCommandsIT::receipt).distinct()).hasSize(1);
    requireOnlyEffectOf(first);
  }

  private RestClient node(int request) {
    return own.admin(request % 2);
  }

  private List<Reply> atOnce(Map<String, Object> command, IntFunction<RestClient> callers) {
    return Together.call(REQUESTS, i -> callers.apply(i).post(work.commandsPath(), command));
  }

  private static JsonNode receipt(Reply reply) {
    return ((ObjectNode) reply.json()).without("alreadyProcessed");
  }

  private static Reply requireOneFirst(List<Reply> replies) {
    List<Reply> first =
        replies.stream()
            .filter(reply -> !reply.expect(200).json().required("alreadyProcessed").asBoolean())
            .toList();
    assertThat(first).hasSize(1);
    return first.get(0);
  }

  /** An earlier execution would cause duplicates, and a later one would raise the revision. */
  private void requireOnlyEffectOf(Reply first) {
    assertThat(first.json().findValuesAsText("duplicate")).containsOnly("false");
    assertThat(work.read("order").expect(200).text("revision"))
        .isEqualTo(first.json().requiredAt("/records/0/revision").asText());
    work.requireOutputs(List.of("order"));
  }
}
