package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiscardDeadLettersTest extends StubbedNodeCase {
  private static final String DISCARD = "dead-letters discard orders --all --yes";
  private static final JsonObject COMMITTED =
      JsonObject.of("replayed", false).with("alreadyProcessed", false);

  @Test
  void cancelsAHundredDeadLettersWithOneCommand() {
    answers.addAll(List.of(deadLetters(150), COMMITTED, COMMITTED));

    assertThat(restantectl(DISCARD, 0)).contains("Discarded 150 dead letters");
    assertThat(posts).map(post -> cancelled(post).size()).containsExactly(100, 50);
  }

  @Test
  void leavesOutTheMessagesThatHaveChanged() {
    answers.addAll(List.of(deadLetters(3), conflictOf("messageChanges[1]"), COMMITTED));

    assertThat(restantectl(DISCARD, 0)).contains("Discarded 2 dead letters");
    assertThat(cancelled(posts.getLast())).containsExactly("m0", "m2");
  }

  @Test
  void stopsAtAnotherRefusal() {
    answers.addAll(List.of(deadLetters(3), problem(403, "FORBIDDEN")));

    restantectl(DISCARD, 4);

    assertThat(err.toString(UTF_8)).contains("FORBIDDEN");
  }

  private static JsonObject deadLetters(int number) {
    return JsonObject.of(
        "deadLetters",
        IntStream.range(0, number)
            .mapToObj(
                i ->
                    JsonObject.of("messageId", "m" + i)
                        .with("stateVersion", 3)
                        .with("generation", 1))
            .toList());
  }

  private static JsonObject conflictOf(String member) {
    return problem(409, "REVISION_CONFLICT")
        .with(
            "members", List.of(JsonObject.of("code", "REVISION_CONFLICT").with("member", member)));
  }

  private static List<String> cancelled(JsonObject command) {
    return command.objects("messageChanges").stream().map(each -> each.text("messageId")).toList();
  }
}
