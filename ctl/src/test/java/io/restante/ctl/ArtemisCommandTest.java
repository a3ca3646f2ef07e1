package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests and the output of {@code restantectl artemis}, for given answers of a node. */
class ArtemisCommandTest extends StubbedNodeCase {
  private static final JsonObject BILLING =
      queue("billing", 2).with("name", "shop.billing").with("subscription", true);
  private static final JsonObject FOR_PEER =
      queue("", 7)
          .with("name", "$.artemis.internal.sf.my-cluster.b2")
          .with("subscription", true)
          .with("consumers", 0)
          .with("peerBrokerId", "b2");
  private static final JsonObject TOO_LARGE =
      JsonObject.of("code", "VALIDATION_FAILED").with("detail", "Too large.");

  @Test
  void moveFollowsTheCursorAddsUpAndIgnoresTheDomainOfTheEnvironment() {
    lists(queue("orders", 1005));
    answers.add(moved(997, 5).with("duplicates", 3).with("cursor", "c1"));
    answers.add(moved(4, 0).with("expired", 1));

    assertThat(run("move orders jms.queue.orders", 0))
        .isEqualTo(
            """
            jms.queue.orders: moved 1001 messages to /q. Already stored: 3. Expired: 1.
            Moved 1001 messages in total.
            """);

    JsonObject request = JsonObject.of("brokerId", "b1").with("queue", "jms.queue.orders");
    assertThat(posts).containsExactly(request, request.with("cursor", "c1"));
    assertThat(err.toString(UTF_8)).contains("node n1");
  }

  @Test
  void allContinuesAfterAStopAndThenMovesTheMessagesThatHaveExpired() {
    lists(queue("ExpiryQueue", 0), queue("orders", 3), BILLING);
    answers.add(
        moved(1, 1)
            .with("expired", 1)
            .with("failures", List.of(TOO_LARGE.with("coreId", "17").with("messageId", "ID:a")))
            .with("stop", TOO_LARGE));
    lists(queue("ExpiryQueue", 1), queue("orders", 1), BILLING);
    answers.add(moved(1, 0));

    assertThat(run("move --all", 5))
        .isEqualTo(
            """
            jms.queue.orders: moved 1 message to /q. Expired: 1. Still in Artemis: 1.
              Message 17 (ID:a) cannot move. VALIDATION_FAILED: Too large.
              Stopped. VALIDATION_FAILED: Too large.
              To skip failed messages, add --skip-failed. Later messages then overtake them.
            shop.billing: moved 0 messages. Still in Artemis: 2.
              Stopped. VALIDATION_FAILED: A subscription moves only into a queue that you name: \
            restantectl artemis move 'shop.billing' --to QUEUE
            jms.queue.ExpiryQueue: moved 1 message to /q.
            Moved 2 messages in total. Incomplete: 2 queues.
            """);
  }

  @Test
  void optionsReachTheNodeAndAnEarlyFailureDecidesTheExitCode() {
    lists(BILLING, BILLING.with("broker", "other").with("brokerId", "b2"));
    answers.add(moved(0, 1).with("failures", List.of(TOO_LARGE)).with("cursor", "c1"));
    answers.add(moved(1, 0));

    String json =
        run(
            "move shop.billing --broker other --to queues/old -d eu --dry-run --skip-failed --json",
            5);

    assertThat(posts.get(0))
        .isEqualTo(
            JsonObject.parse(
                """
                {"domain":"eu","to":"old","dryRun":true,"skipFailed":true,"brokerId":"b2",
                 "queue":"shop.billing"}
                """));
    assertThat(JsonObject.parse(json).objects("queues").get(0).objects("failures"))
        .containsExactly(TOO_LARGE);
  }

  @Test
  void messagesThatHaveArrivedDuringTheMoveMakeItIncomplete() {
    lists(queue("orders", 1));
    answers.add(moved(1, 2));

    assertThat(run("move orders", 5)).contains("Still in Artemis: 2.", "Stop its producers");
  }

  @Test
  void failedRequestShowsWhatHasMovedAndHowToContinue() {
    lists(queue("orders", 9));
    answers.add(moved(4, 5).with("cursor", "c1"));
    answers.add(problem(409, "CONFLICT"));

    assertThat(run("move --all", 4)).contains("Moved 4 messages in total. Incomplete: 1 queue.");
    assertThat(err.toString(UTF_8)).contains("CONFLICT", "repeat the command");
  }

  @ParameterizedTest
  @CsvSource({
    "move orders odrers, 4, core name odrers",
    "move orders DLQ, 2, Add --broker",
    "move --all --broker third, 4, No broker third"
  })
  void wrongNameMovesNothing(String command, int exitCode, String advice) {
    lists(queue("orders", 1), queue("DLQ", 1), queue("DLQ", 1).with("broker", "other"));

    assertThat(run(command, exitCode)).isEmpty();

    assertThat(err.toString(UTF_8)).contains(advice);
    assertThat(posts).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"move --all --dry-run", "move orders"})
  void messagesForANodeThatIsDownMakeTheMoveIncomplete(String command) {
    lists(FOR_PEER, queue("orders", 1));
    answers.add(moved(1, 0));

    assertThat(run(command, 5))
        .contains("1 message to /q", "my-cluster.b2", "brokerId b2. Start that node")
        .doesNotContain("--to");
    assertThat(posts).hasSize(1);
  }

  @Test
  void namedQueueIsCompleteInSpiteOfAConnectedNodeOrAnotherBroker() {
    lists(FOR_PEER.with("consumers", 1), FOR_PEER.with("brokerId", "b3"), queue("orders", 1));
    answers.add(moved(1, 0));

    assertThat(run("move orders", 0)).doesNotContain("my-cluster");
  }

  @Test
  void listExplainsTheQueueForAnotherNode() {
    lists(FOR_PEER);

    assertThat(run("list", 0)).contains("my-cluster.b2");
    assertThat(err.toString(UTF_8)).contains("Start that node");
  }

  private void lists(JsonObject... queues) {
    answers.add(JsonObject.of("node", "n1").with("items", List.of(queues)));
  }

  private static JsonObject queue(String name, int messages) {
    return JsonObject.of("broker", "default")
        .with("brokerId", "b1")
        .with("name", "jms.queue." + name)
        .with("messages", messages);
  }

  private static JsonObject moved(int moved, int remaining) {
    return JsonObject.of("target", "/q")
        .with("moved", moved)
        .with("duplicates", 0)
        .with("expired", 0)
        .with("remaining", remaining);
  }

  private String run(String command, int exitCode) {
    return restantectl("artemis " + command, exitCode);
  }
}
