package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The mark of a run without {@code --yes} limits the run that confirms it. */
class ConfirmationTest extends StubbedNodeCase {

  @Test
  void eachRequestOfAPurgeHasWhatIsLeftOfTheStatedNumber() {
    String options = look("purge orders", queue("a", 23, 3));
    answers.addAll(List.of(queue("a", 50, 30), purged(2, true), purged(1, false)));

    assertThat(restantectl("purge orders" + options, 0)).contains("Purged 3 messages");

    assertThat(posts).map(post -> post.number("through")).containsExactly(23L, 23L);
    assertThat(posts).map(post -> post.number("max")).containsExactly(3L, 1L);
  }

  @Test
  void markFitsNeitherASuccessorNorOtherOptions() {
    String options = look("purge orders", queue("a", 23, 3));

    answers.add(queue("b", 23, 3));
    restantectl("purge orders" + options, 4);
    answers.add(queue("a", 23, 3));
    restantectl("purge orders --through 5" + options, 4);

    assertThat(posts).isEmpty();
  }

  @Test
  void malformedMarkIsRefused() {
    answers.add(queue("a", 23, 3));

    restantectl("purge orders --yes --seen 23", 2);

    assertThat(err.toString(UTF_8)).contains("--seen needs the mark");
  }

  /** Returns the options that a command asks for. */
  private String look(String command, JsonObject state) {
    answers.add(state);
    restantectl(command, 2);
    return err.toString(UTF_8).replaceFirst("(?s).*To confirm, add(.*)\\.\\s*", "$1");
  }

  private static JsonObject queue(String etag, long lastSequence, long ready) {
    return JsonObject.of("etag", etag)
        .with("lastSequence", lastSequence)
        .with("readyMessages", ready)
        .with("scheduledMessages", 0);
  }

  private static JsonObject purged(long number, boolean hasMore) {
    return JsonObject.of("purged", number)
        .with("hasMore", hasMore)
        .with("before", "2027-01-01T00:00:00.000Z");
  }
}
