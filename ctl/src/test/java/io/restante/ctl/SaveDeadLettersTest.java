package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class SaveDeadLettersTest extends StubbedNodeCase {
  private static final String SENT = "2026-11-29T22:31:51.682Z";
  private static final JsonObject CONTENT =
      JsonObject.of("payload", 1).with("verifiedSender", "ann");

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

  private static String line(String id) {
    return CONTENT.with("messageId", id).with("enqueuedAt", SENT).toString();
  }
}
