package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestDevice;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The enrolment of devices. {@link SignUpServiceIT} tests the limits of its caller. */
class EnrolmentIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestClient signUp = domain.principalWith("device:enrol", "device:bind").client();
  private final RestDevice ann = device("ann");
  private final String subject = TestDomain.unique("subject");

  @Test
  void twoDevicesExchangeAMessage() {
    TestPrincipal sender = ann.enrol("b*", "cy", "b*");
    RestMailbox ofBob = domain.mailboxNamed("bob");
    ofBob.as(sender).submit("early").expect(404);
    TestPrincipal bob = device("bob").enrol();

    ofBob.as(sender).submit("hello").expect(201);

    assertThat(ofBob.as(bob).pendingIds()).containsExactly("hello");
    ofBob.as(sender).pull("").expect(403);
    JsonNode shown = ann.get().expect(200).json();
    assertThat(shown.path("submitTo")).map(JsonNode::asText).containsExactly("b*", "cy");
    assertThat(shown.has("token")).isFalse();
    assertThat(sender.client().get("/whoami").json().findValuesAsText("capability"))
        .containsExactly("mailbox:receive", "mailbox:submit", "mailbox:submit");
    assertThat(domain.audit("device.enrol")).hasSize(2);
  }

  @Test
  void eachItemOfABatchHasItsOwnResult() {
    ann.enrol();
    domain.mailboxNamed("plain").put(Map.of()).expect(201);

    JsonNode items =
        enrolAll(
            List.of(
                Map.of("name", "first", "subject", subject, "issueToken", true),
                Map.of("name", "ann", "submitTo", List.of("bob")),
                Map.of("name", "plain"),
                Map.of("name", "twin", "subject", subject),
                Map.of("name", "short", "mailbox", Map.of("defaultTtlSeconds", 0)),
                Map.of("name", "typo", "mailbox", Map.of("retenton", "TIMED")),
                Map.of("name", "a b"),
                Map.of("name", "last", "mailbox", Map.of("retention", "UNTIL_FINALIZED"))));

    assertThat(items)
        .map(item -> item.path("status").asInt())
        .containsExactly(201, 200, 409, 409, 400, 400, 400, 201);
    assertThat(rows()).containsExactly(3L, 4L);
    assertThat(ann.get().json().path("submitTo")).hasToString("[\"bob\"]");
    JsonNode found = domain.admin().get("/principals?subject=" + subject).expect(200).json();
    assertThat(found.path("principals"))
        .map(p -> p.at("/device/name").asText())
        .containsExactly("first");
    assertThat(
            RestClient.as(items.at("/0/device/token").asText()).get("/whoami").text("principalId"))
        .isEqualTo(found.at("/principals/0/principalId").asText());
    assertThat(domain.admin().get("/principals?kind=OPERATOR").json().findValuesAsText("kind"))
        .containsOnly("OPERATOR");
  }

  @Test
  @Tag("slow")
  void mailboxHasTheSettingsOfAPlainOneAndARepetitionWritesNothing() {
    Map<String, ?> settings =
        Map.of(
            "defaultTtlSeconds",
            700,
            "maxPendingCount",
            7,
            "maxPendingBytes",
            7_000,
            "maxEnvelopeBytes",
            70,
            "maxPendingCountPerSender",
            0,
            "maxPendingBytesPerSender",
            900,
            "acknowledgements",
            "FINALIZED",
            "encrypted",
            false);
    Map<String, ?> request =
        Map.of("subject", subject, "submitTo", List.of("*"), "mailbox", settings);
    JsonNode first = ann.put(request).expect(201).json();

    assertThat(ann.put(request).expect(200).json()).isEqualTo(first);
    assertThat(ann.put(Map.of()).expect(200).json()).isEqualTo(first);
    assertThat(domain.audit("device.change")).isEmpty();
    assertThat(domain.audit("mailbox.change")).isEmpty();
    List<String> own = List.of("mailbox", "createdAt", "etag", "lastSequence");
    assertThat(((ObjectNode) first.path("mailbox")).remove(own))
        .isEqualTo(((ObjectNode) domain.mailbox(settings).get().json()).remove(own));
  }

  @Test
  @Tag("slow")
  void badInputNamesItsFieldAndLeavesNothing() {
    Refusals.requireInvalid(ann.put(Map.of("subject", " ")), "subject");
    Refusals.requireInvalid(
        ann.put(Map.of("submitTo", List.of("a", "mailboxes/b"))), "submitTo[1]");
    Refusals.requireInvalid(ann.put(Map.of("submitTo", Collections.nCopies(101, "a"))), "submitTo");
    Refusals.requireInvalid(
        ann.put(Map.of("mailbox", Map.of("maxPendingCount", 0))), "mailbox.maxPendingCount");
    Refusals.requireInvalid(device("x".repeat(129)).put(Map.of()), "device");
    Refusals.requireInvalid(post(Collections.nCopies(2, Map.of("name", "ann"))), "items");

    assertThat(enrolAll(List.of())).isEmpty();
    assertThat(rows()).containsOnly(0L);
  }

  @Test
  @Tag("slow")
  void refusedRepetitionChangesNoPartOfItsDevice() {
    ann.enrol("a");
    domain.mailboxNamed("ann").submit("m").expect(201);
    JsonNode before = ann.get().json();
    Map<String, ?> forever = Map.of("retention", "UNTIL_FINALIZED", "maxPendingCount", 5);
    Map<String, ?> item = Map.of("name", "ann", "submitTo", List.of("b"), "mailbox", forever);

    JsonNode items =
        domain
            .admin()
            .post("/domains/" + domain.domain() + "/devices", Map.of("items", List.of(item)))
            .json()
            .required("items");

    assertThat(items.at("/0/status").asInt()).isEqualTo(409);
    assertThat(ann.get().json()).isEqualTo(before);
  }

  @Test
  @Tag("slow")
  void concurrentEnrolmentsIssueOneToken() {
    List<Map<String, ?>> items =
        List.of(
            Map.of("name", "x".repeat(128), "subject", subject, "issueToken", true),
            Map.of("name", "ann"));

    List<JsonNode> results = Together.call(4, thread -> enrolAll(items).get(0));

    assertThat(results)
        .map(item -> item.path("status").asInt() + " " + item.path("device").has("token"))
        .containsExactlyInAnyOrder("201 true", "200 false", "200 false", "200 false");
  }

  @Test
  @Tag("slow")
  void subjectWorksAtOnceAfterAFailedLogin(@TempDir Path directory) {
    try (IdentityProvider provider = new IdentityProvider(directory)) {
      provider.introduce();
      RestClient phone = RestClient.as(provider.token("ec", subject));
      phone.get("/whoami").expect(401);

      String id = ann.put(Map.of("subject", subject)).expect(201).text("principalId");

      assertThat(phone.get("/whoami").expect(200).text("principalId")).isEqualTo(id);
    }
  }

  /** The count includes the statements of timers, so the test may need a further attempt. */
  @Test
  @Tag("slow")
  void batchAndItsRepetitionHaveFewerStatementsThanDevices() {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () -> {
              List<Map<String, ?>> items = new ArrayList<>();
              for (int i = 0; i < 100; i++) {
                String name = TestDomain.unique("d");
                items.add(
                    Map.of(
                        "name",
                        name,
                        "subject",
                        name,
                        "submitTo",
                        List.of("*"),
                        "issueToken",
                        true));
              }
              long before = statements();
              assertThat(enrolAll(items).findValuesAsText("status")).containsOnly("201");
              assertThat(enrolAll(items).findValuesAsText("status")).containsOnly("200");
              assertThat(statements() - before).isLessThan(100);
            });
  }

  private RestDevice device(String name) {
    return RestDevice.named(domain, name).as(signUp);
  }

  private Reply post(List<Map<String, ?>> items) {
    return signUp.post("/domains/" + domain.domain() + "/devices", Map.of("items", items));
  }

  private JsonNode enrolAll(List<Map<String, ?>> items) {
    return post(items).expect(200).json().required("items");
  }

  /** Counts the principals of devices, and the mailboxes. */
  private List<Long> rows() {
    return List.of(
        Rows.count(
            "SELECT COUNT(*) FROM principal WHERE name LIKE ?", "device:" + domain.domain() + ":%"),
        Rows.count(
            "SELECT COUNT(*) FROM mailbox m JOIN domain d ON d.id = m.domain_id WHERE d.name = ?",
            domain.domain()));
  }

  private static long statements() {
    return Rows.count(
        "SELECT CAST(variable_value AS SIGNED) FROM information_schema.global_status"
            + " WHERE variable_name = 'QUESTIONS'");
  }
}
