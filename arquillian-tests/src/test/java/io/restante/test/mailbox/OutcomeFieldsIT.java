package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.client.RestanteClient;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import io.restante.mailbox.SubmitReceipt;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code reportTo}, {@code replaceKey} and {@code outcomeVisible} in REST and the Java client. */
@Tag("slow")
class OutcomeFieldsIT {
  private static final byte[] BODY = {1};

  private final TestDomain domain = TestDomain.newDomain();
  private final ReportedJobs jobs = ReportedJobs.in(domain);
  private final RestMailbox mailbox = jobs.mailbox();

  @Test
  void singleSubmitReplacesAndIsReported() {
    Map<String, String> fields = Map.of("replaceKey", "job", "reportTo", jobs.reports().name());
    mailbox.submit("old", BODY, fields).expect(201);
    mailbox.submit("new", BODY, fields).expect(201);

    assertThat(mailbox.submit("old", BODY, fields).expect(200).text("state")).isEqualTo("REPLACED");
    jobs.requireReplacement("old", "new");
  }

  @ParameterizedTest
  @CsvSource({"/envelopes, items", "/commands, envelopes"})
  void batchesAndAtomicCommandsReplaceAndAreReported(String route, String list) {
    for (String id : List.of("old", "new")) {
      Map<String, String> fields =
          Map.of("mailbox", mailbox.name(), "replaceKey", "job", "reportTo", jobs.reports().name());
      domain
          .admin()
          .post(path(route), Map.of(list, List.of(RestMailbox.envelope(id, BODY, fields))))
          .expect(200);
    }

    jobs.requireReplacement("old", "new");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replaceKey", "reportTo"})
  void idempotencyKeyCoversTheField(String field) {
    RestMailbox keyed = mailbox.as(domain.admin().withKey(TestDomain.unique("key")));
    keyed.submit("m", BODY).expect(201);

    Reply other = keyed.submit("m", BODY, Map.of(field, jobs.reports().name()));

    assertThat(other.code()).isEqualTo("IDEMPOTENCY_KEY_REUSED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replaceKey", "reportTo"})
  void scheduleRefusesTheField(String field) {
    Map<String, String> item = Map.of("mailbox", mailbox.name(), "body", "", field, "a");

    Reply refused =
        domain
            .admin()
            .put(path("/schedules/s"), Map.of("at", "2099-01-01T00:00:00Z", "send", item));

    assertThat(refused.expect(400).text()).contains(field, "is not a known field");
  }

  @Test
  void pullsStreamsAndDrainsShowTheMarkOnlyIfItIsSet() {
    RestMailbox changed = domain.mailbox();
    changed.submit("private").expect(201);
    changed.put(ReportedJobs.SETTINGS).expect(200);
    changed.submit("marked").expect(201);

    requireOnlySecondMarked(changed.pull(""));
    URI events = URI.create(TestServer.baseUri() + changed.path() + "/events?content=true");
    try (EventStream stream =
        EventStream.open(HttpRequest.newBuilder(events), TestServer.adminToken())) {
      stream.awaitEnvelopes(List.of("private", "marked"));
      assertThat(stream.values("data"))
          .filteredOn(data -> data.contains("outcomeVisible"))
          .singleElement()
          .asString()
          .contains("\"marked\"", "\"outcomeVisible\":true");
    }
    requireOnlySecondMarked(changed.drain(10));
  }

  @Test
  void javaClientSendsTheFieldsAndReadsTheMarkAndTheState() {
    MailboxAddress address = new MailboxAddress(mailbox.domain(), mailbox.name());
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(TestServer.baseUri().toString())
            .token(TestServer::adminToken)
            .build()) {
      client.mailboxes().submit(job(address, "old"));
      client.mailboxes().submit(List.of(job(address, "new")));

      assertThat(client.mailboxes().submit(job(address, "old")).state())
          .isEqualTo(SubmitReceipt.State.REPLACED);
      PullQuery all = new PullQuery(address, 0, 10, null);
      assertThat(client.mailboxes().pull(all, Duration.ZERO).envelopes())
          .map(PendingEnvelope::outcomeVisible)
          .containsExactly(true);
    }
    jobs.requireReplacement("old", "new");
  }

  private Submission job(MailboxAddress address, String id) {
    return Submission.of(address, id, BODY).replacing("job").reportedTo(jobs.reports().name());
  }

  private static void requireOnlySecondMarked(Reply page) {
    JsonNode envelopes = page.expect(200).json().required("envelopes");
    assertThat(envelopes.required(0).has("outcomeVisible")).isFalse();
    assertThat(envelopes.required(1).path("outcomeVisible").asBoolean()).isTrue();
  }

  private String path(String below) {
    return "/domains/" + domain.domain() + below;
  }
}
