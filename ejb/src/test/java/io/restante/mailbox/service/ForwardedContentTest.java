package io.restante.mailbox.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.content.Payloads;
import io.restante.engine.body.MessageBody;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.Submission;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForwardedContentTest {
  private static final String NAME = "m".repeat(128);

  private static MessageBody content(String type, byte[] body) {
    return ForwardedContent.of(
        NAME,
        new PendingEnvelope(
            "s", NAME, 1, EnvelopeKind.MESSAGE, Instant.EPOCH, null, 7, type, body, false));
  }

  @Test
  void textInAnotherCharsetArrivesAsText() {
    MessageBody content = content("text/plain; charset=ISO-8859-1", "Köln".getBytes(ISO_8859_1));

    assertThat(content.payload()).isEqualTo("\"Köln\"");
  }

  @ParameterizedTest
  @CsvSource({
    "application/json, {",
    "application/json, ''",
    "no type, x",
    "text/plain; charset=x, x"
  })
  void bodyThatLacksItsTypeArrivesAsBytes(String type, String text) {
    MessageBody content = content(type, text.getBytes(UTF_8));

    assertThat(content.contentType()).isEqualTo("application/octet-stream");
    assertThat(Payloads.text(content.contentType(), content.payload())).isEqualTo(text);
    assertThat(content.headers()).containsEntry("restanteContentType", type);
  }

  @Test
  void submitKnowsTheSizeOfEachMessage() {
    Random random = new Random(1);
    List<String> types =
        Arrays.asList(
            null,
            "application/json",
            "text/plain",
            "text/plain; charset=windows-1252",
            "\"".repeat(128));
    for (int run = 0; run < 200; run++) {
      String type = types.get(random.nextInt(types.size()));
      byte[] body = new byte[random.nextInt(1 << random.nextInt(17))];
      Arrays.fill(body, new byte[] {0, '1', '"', (byte) 0x80}[random.nextInt(4)]);
      Submission submission =
          new Submission(
              new MailboxAddress("d", NAME), NAME, body, 7, type, null, null, true, null, null);

      int size = content(type, body).bytes().length;

      assertThat(ForwardedContent.fits(submission, size)).isTrue();
      assertThat(ForwardedContent.fits(submission, size - 1)).isFalse();
    }
  }
}
