package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that ask what became of envelopes, and that report or replace them. */
class EnvelopeCommandsTest extends StubbedNodeCase {
  private static final String DISPATCH = "0a000000-0000-4000-8000-000000000001";
  private static final String BILLING = "0b000000-0000-4000-8000-000000000002";
  private static final String STATUS = "/domains/shop/mailboxes/d-17/envelopes/status?messageId=";
  private static final JsonObject PRINCIPAL =
      JsonObject.of("name", "dispatch").with("principalId", DISPATCH);
  private static final JsonObject NO_ADMINISTRATOR = PRINCIPAL.with("grants", List.of());
  private static final JsonObject ADMINISTRATOR =
      JsonObject.of("name", "root")
          .with(
              "grants",
              List.of(
                  JsonObject.of("capability", "admin").with("domain", "*").with("resource", "*")));
  private static final JsonObject FINALIZED =
      JsonObject.of("sender", DISPATCH).with("messageId", "job").with("state", "FINALIZED");

  @Test
  void administratorGivesAndSeesTheNameOfTheSender() {
    JsonObject status =
        FINALIZED.with("outcome", "DISCARDED").with("reason", "UNSUPPORTED_CONTENT");
    answers.addAll(
        List.of(
            ADMINISTRATOR,
            JsonObject.of("principals", List.of(PRINCIPAL)),
            status,
            ADMINISTRATOR,
            PRINCIPAL));

    assertThat(restantectl("show envelope d-17 job --sender dispatch", 0))
        .isEqualTo(
            """
            sender      0a000000-0000-4000-8000-000000000001
            messageId   job
            state       FINALIZED
            outcome     DISCARDED
            reason      UNSUPPORTED_CONTENT
            senderName  dispatch
            """);
    assertThat(requests).contains(STATUS + "job&sender=" + DISPATCH);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "REPLACED | The receiver may have pulled it before.",
        "EXPIRED | The receiver may have pulled it before.",
        " | The mailbox had no acknowledgements: OUTCOME at the submit, so no outcome shows."
      })
  void outcomeThatCanMisleadIsExplained(String outcome, String explanation) {
    answers.addAll(List.of(FINALIZED.with("outcome", outcome), NO_ADMINISTRATOR));

    assertThat(restantectl("show envelope d-17 job", 0))
        .endsWith("\nexplanation  " + explanation + "\n");
  }

  @Test
  void scriptGetsTheStatusAsItIs() {
    answers.add(FINALIZED);

    assertThat(restantectl("show envelope mailboxes/d-17 a/b&c --json", 0))
        .isEqualTo(FINALIZED + "\n");
    assertThat(requests).containsExactly(STATUS + "a%2Fb%26c");
  }

  @Test
  void unknownEnvelopeNamesTheOptionForItsSender() {
    assertThat(restantectl("show envelope d-17 job", 4)).isEmpty();

    assertThat(err.toString(UTF_8))
        .isEqualTo(
            """
            NOT_FOUND: No envelope job of yours is known in the mailbox shop/d-17.
            It may have expired without a report, its tombstone may be pruned, or you may lack mailbox:inspect.
            For an envelope of another sender, use --sender.
            """);
  }

  @Test
  void nameOfAnotherSenderNeedsAnAdministrator() {
    answers.add(NO_ADMINISTRATOR);

    restantectl("show envelope d-17 job --sender billing", 2);

    assertThat(err.toString(UTF_8)).contains("Only administrators can name a sender.");
  }

  @Test
  void listContinuesAfterAnEmptyPageAndAsksOnceForEachName() {
    JsonObject seen = pending("d-2", DISPATCH).with("lastSeenAt", "2027-01-01T07:00:00Z");
    answers.addAll(
        List.of(page("c1"), page(null, pending("d-1", DISPATCH), seen), ADMINISTRATOR, PRINCIPAL));

    assertThat(
            restantectl(
                "list pending-envelopes --prefix d- --accepted-before 2027-01-02T00:00:00Z", 0))
        .isEqualTo(
            """
            MAILBOX  ID   ACCEPTED              EXPIRES  SEEN                  SENDER                                NAME
            d-1      job  2027-01-01T08:00:00Z  -        -                     0a000000-0000-4000-8000-000000000001  dispatch
            d-2      job  2027-01-01T08:00:00Z  -        2027-01-01T07:00:00Z  0a000000-0000-4000-8000-000000000001  dispatch
            """);
    String first =
        "/domains/shop/pending-envelopes?acceptedBefore=2027-01-02T00%3A00%3A00Z&prefix=d-&limit=100";
    assertThat(requests)
        .containsExactly(first, first + "&cursor=c1", "/whoami", "/principals/" + DISPATCH);
  }

  @Test
  void limitCountsOnlyTheEnvelopesOfTheSender() {
    JsonObject own = pending("d-2", DISPATCH);
    answers.addAll(List.of(NO_ADMINISTRATOR, page("c1", pending("d-1", BILLING)), page("c2", own)));

    assertThat(restantectl("list pending-envelopes --sender dispatch --limit 1 --json", 0))
        .isEqualTo("{\"envelopes\":[" + own + "]}\n");
  }

  @ParameterizedTest
  @CsvSource({"outcomes", "queues/outcomes"})
  void sendNamesTheQueueForReportsAndTheKey(String queue) {
    answers.add(JsonObject.of("messageId", "v2").with("state", "PENDING"));

    assertThat(
            restantectl("send mailboxes/d-17 go --id v2 --replace-key job --report-to " + queue, 0))
        .isEqualTo("Sent v2 to mailbox shop/d-17.\n");
    assertThat(posts.get(0).text("reportTo")).isEqualTo("outcomes");
    assertThat(posts.get(0).text("replaceKey")).isEqualTo("job");
  }

  @ParameterizedTest
  @CsvSource({"EXPIRED, It has expired.", "REPLACED, A later envelope has replaced it."})
  void repeatedSendSaysThatTheEnvelopeIsGone(String state, String sentence) {
    answers.add(JsonObject.of("messageId", "v1").with("duplicate", true).with("state", state));

    assertThat(restantectl("send mailboxes/d-17 go --id v1", 0))
        .isEqualTo("v1 was sent to mailbox shop/d-17 before. " + sentence + "\n");
  }

  @Test
  void lineKeepsBothFieldsAndDropsTheMarkOfAPull() throws IOException {
    JsonObject line =
        JsonObject.of("messageId", "v1")
            .with("body", "eA==")
            .with("reportTo", "outcomes")
            .with("replaceKey", "job");
    Files.writeString(directory.resolve("lines"), line.with("outcomeVisible", true).toString());
    answers.add(JsonObject.of("items", List.of(JsonObject.EMPTY)));

    restantectl("send mailboxes/d-17 --lines --file lines", 0);

    assertThat(posts.get(0).objects("items")).containsExactly(line.with("mailbox", "d-17"));
  }

  private static JsonObject pending(String mailbox, String sender) {
    return JsonObject.of("mailbox", mailbox)
        .with("sender", sender)
        .with("messageId", "job")
        .with("acceptedAt", "2027-01-01T08:00:00Z");
  }

  private static JsonObject page(String nextCursor, JsonObject... envelopes) {
    return JsonObject.of("envelopes", List.of(envelopes))
        .with("hasMore", nextCursor != null)
        .with("nextCursor", nextCursor);
  }
}
