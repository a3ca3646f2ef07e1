package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The forwards of mailboxes, and the verified senders of their messages. */
class MailboxForwardCommandsTest extends StubbedNodeCase {
  private static final JsonObject FORWARD =
      JsonObject.of("mailbox", "office")
          .with("queue", "reports")
          .with("deviceNames", true)
          .with("waitingEnvelopes", 7)
          .with("failing", JsonObject.of("code", "RESOURCE_EXHAUSTED"));

  private static final JsonObject CONTENT =
      JsonObject.of("payload", 1).with("verifiedSender", "id-17").with("verifiedDevice", "d-17");

  @Test
  void listShowsWhyEnvelopesWait() {
    answers.add(JsonObject.of("forwards", List.of(FORWARD)));

    assertThat(restantectl("list mailbox-forwards --prefix off", 0))
        .containsPattern("office +reports +true +7 +RESOURCE_EXHAUSTED");
    assertThat(requests)
        .singleElement()
        .asString()
        .startsWith("/domains/shop/mailbox-forwards?")
        .contains("prefix=off");
  }

  @Test
  void listForScriptsHasTheFieldOfTheApi() {
    answers.add(JsonObject.of("forwards", List.of(FORWARD)));

    assertThat(JsonObject.parse(restantectl("list mailbox-forwards --json", 0)).objects("forwards"))
        .hasSize(1);
  }

  @Test
  void forwardHasTheNameOfItsMailbox() {
    answers.add(FORWARD);

    assertThat(restantectl("show mailbox-forward office", 0)).containsPattern("queue +reports");
    assertThat(requests).containsExactly("/domains/shop/mailboxes/office/forward");
  }

  @Test
  void administratorSeesTheNameOfTheVerifiedSender() {
    answerMessage();
    JsonObject all = JsonObject.of("domain", "*").with("capability", "admin").with("resource", "*");
    answers.addAll(List.of(JsonObject.of("grants", List.of(all)), JsonObject.of("name", "ann")));

    assertThat(restantectl("show message reports m --payload", 0))
        .containsPattern("verifiedSenderName +ann")
        .containsPattern("verifiedDevice +d-17");
  }

  @Test
  void scriptGetsTheIdOfTheVerifiedSender() {
    answerMessage();

    assertThat(restantectl("show message reports m --payload --json", 0))
        .contains("\"verifiedSender\":\"id-17\"")
        .doesNotContain("verifiedSenderName");
  }

  @Test
  void savedLinesAreSentWithoutTheirVerifiedSender() throws IOException {
    List<String> lines =
        List.of(
            CONTENT.with("messageId", "1").toString(), CONTENT.with("messageId", "2").toString());
    Path file = Files.write(directory.resolve("lines"), lines);
    answers.add(JsonObject.of("items", List.of(JsonObject.EMPTY, JsonObject.EMPTY)));

    restantectl("send reports --lines --file " + file, 0);

    assertThat(posts.getFirst().objects("items")).hasSize(2);
    assertThat(posts.getFirst().toString()).doesNotContain("verified");
    assertThat(err.toString(UTF_8)).containsOnlyOnce("Only the server sets verifiedSender");
  }

  private void answerMessage() {
    answers.addAll(
        List.of(
            JsonObject.of("messageId", "m").with("state", "READY"),
            JsonObject.of("queue", "reports"),
            JsonObject.of("dispatch", "RUNNING"),
            CONTENT));
  }
}
