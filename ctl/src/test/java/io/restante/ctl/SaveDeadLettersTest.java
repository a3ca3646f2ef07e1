package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code dead-letters save}, also beside nodes of release 7, which refuse {@code includeContent}. */
class SaveDeadLettersTest extends StubbedNodeCase {
  private static final String SENT = "2026-11-29T22:31:51.682Z";
  private static final JsonObject REFUSAL = problem(400, "VALIDATION_FAILED");
  private static final JsonObject CONTENT =
      JsonObject.of("payload", 1).with("verifiedSender", "ann");

  @Test
  void continuesAfterThePageOfANewNode() {
    answers.addAll(
        List.of(firstPage(), REFUSAL, messages("a", "b"), CONTENT, messages("c"), CONTENT));

    assertThat(restantectl("dead-letters save orders", 0).lines())
        .containsExactly(line("a"), line("b"), line("c"));
    assertThat(requests).noneMatch(request -> request.endsWith("/a/payload"));
  }

  @Test
  void failsIfItCannotFindWhereToContinue() {
    answers.addAll(List.of(firstPage(), REFUSAL, messages("b"), messages()));

    restantectl("dead-letters save orders", 4);

    assertThat(err.toString(UTF_8)).contains("Repeat it.");
  }

  @Test
  void savesTheEventsOfAGroupThatAnOldNodeLists() {
    JsonObject dead = JsonObject.of("position", 7).with("attempts", 2).with("firstSeen", SENT);
    answers.addAll(
        List.of(REFUSAL, JsonObject.of("deadLetters", List.of(dead)), JsonObject.of("payload", 1)));

    assertThat(restantectl("dead-letters save news/shop", 0).lines())
        .containsExactly("{\"payload\":1,\"attempts\":2}");
  }

  @Test
  void namesADamagedMessageAndSavesTheNext() {
    JsonObject error = JsonObject.of("code", "STORAGE_DAMAGED").with("detail", "No.");
    JsonObject damaged = JsonObject.of("messageId", "x").with("contentError", error);
    answers.add(JsonObject.of("deadLetters", List.of(damaged, deadLetter())));

    assertThat(restantectl("dead-letters save orders", 5).lines()).containsExactly(line("a"));
    assertThat(err.toString(UTF_8)).contains("The content of x is not saved. STORAGE_DAMAGED: No.");
  }

  private static JsonObject deadLetter() {
    return JsonObject.of("messageId", "a").with("firstSeen", SENT).with("content", CONTENT);
  }

  private static JsonObject firstPage() {
    return JsonObject.of("deadLetters", List.of(deadLetter()))
        .with("hasMore", true)
        .with("nextCursor", "c");
  }

  private static JsonObject messages(String... ids) {
    return JsonObject.of(
        "messages",
        List.of(ids).stream()
            .map(id -> JsonObject.of("messageId", id).with("enqueuedAt", SENT))
            .toList());
  }

  private static String line(String id) {
    return CONTENT.with("messageId", id).with("enqueuedAt", SENT).toString();
  }
}
