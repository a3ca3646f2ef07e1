package io.restante.test.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A new device whose envelopes a forward moves to a queue, where they have a verified sender. */
public final class ForwardedReports {
  /** Headers or properties with which a producer claims to be verified, and one other. */
  public static final Map<String, String> FORGED =
      Map.of("restanteVerifiedSender", "boss", "restanteVerifiedDevice", "safe", "other", "kept");

  private final String device = TestDomain.unique("van");
  private final RestQueue queue;
  private final String mailboxPath;
  private final String principalId;
  private final RestClient sender;

  /** The caller of the queue must be an administrator. */
  public ForwardedReports(RestQueue queue, boolean deviceNames) {
    this.queue = queue;
    RestClient admin = queue.caller();
    String domain = "/domains/" + queue.domain();
    String mailbox = TestDomain.unique("reports");
    mailboxPath = domain + "/mailboxes/" + mailbox;
    admin.put(mailboxPath, Map.of("retention", "UNTIL_FINALIZED")).expect(201);
    admin
        .put(mailboxPath + "/forward", Map.of("queue", queue.name(), "deviceNames", deviceNames))
        .expect(201);
    Reply enrolled =
        admin
            .put(
                domain + "/devices/" + device,
                Map.of("submitTo", List.of(mailbox), "issueToken", true))
            .expect(201);
    principalId = enrolled.text("principalId");
    sender = admin.withToken(enrolled.text("token"));
  }

  public String principalId() {
    return principalId;
  }

  public String device() {
    return device;
  }

  /** Submits a report as JSON, with the field {@code card}. */
  public void submit() {
    sender
        .post(
            mailboxPath + "/envelopes",
            RestMailbox.envelope(
                TestDomain.unique("report"),
                "{\"card\":1}".getBytes(UTF_8),
                Map.of("contentType", "application/json")))
        .expect(201);
  }

  /** Submits a report, and waits until the queue has it. */
  public void deliver() {
    long before = queue.counter("storedMessages");
    submit();
    await().atMost(Duration.ofMinutes(1)).until(() -> queue.counter("storedMessages") > before);
  }
}
