package io.restante.scheduling.due;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.due.SendItem;
import io.restante.queue.Subqueue;
import io.restante.topic.EventDetails;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A saga stores a digest of these bytes for each step, so even an empty new line is a break. */
class SendItemFormatTest {
  private static final String BODY = "\0\0\0\0" + "1";

  @Test
  void plainMessageHasTheBytesOfEachRelease() {
    byte[] bytes = SendItemFormat.write(new SendItem.ToQueue("q", "1", Map.of(), "k", null, null));

    assertThat(bytes).as("448516b9").isEqualTo(stored("queue\nq\nk\n\n", BODY));
    assertThat(SendItemFormat.beforeSubqueues(bytes))
        .as("4842a87")
        .isEqualTo(stored("queue\nq\nk", BODY));
  }

  @Test
  void otherItemsHaveOneForm() {
    requireBytes(
        new SendItem.ToQueue("q", "1", Map.of(), null, null, new Subqueue(4, "f")),
        stored("queue\nq\n\n4\nf", BODY));
    requireBytes(
        new SendItem.ToTopic("t", "type", null, "1", Map.of(), EventDetails.NONE, null),
        stored("topic\nt\ntype\n\n1\n\n", BODY));
    requireBytes(
        new SendItem.ToMailbox("m", new byte[] {'b'}, 1, "text/plain", null, null, null),
        stored("mailbox\nm\n1\ntext/plain\n\n", "b"));
  }

  @Test
  void onlyAnEnvelopeThatDoesNotWakeHasALineForIt() {
    byte[] waking = stored("mailbox\nm\n1\n\n\n", "");
    byte[] silent = stored("mailbox\nm\n1\n\n\n\nfalse", "");

    requireBytes(new SendItem.ToMailbox("m", new byte[0], 1, null, null, null, true), waking);
    requireBytes(new SendItem.ToMailbox("m", new byte[0], 1, null, null, null, false), silent);
    requireBytes(SendItemFormat.read(waking), waking);
    requireBytes(SendItemFormat.read(silent), silent);
  }

  private static void requireBytes(SendItem item, byte[] expected) {
    assertThat(SendItemFormat.write(item)).isEqualTo(expected);
    assertThat(SendItemFormat.beforeSubqueues(expected)).isEqualTo(expected);
  }

  private static byte[] stored(String fields, String body) {
    return ("\0" + (char) fields.length() + fields + body).getBytes(ISO_8859_1);
  }
}
