package io.restante.test.guide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Program;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the outbox of the JavaScript client in Node.js. {@link MessengerIT} has it in Chromium. */
@Tag("system")
class HandheldIT {
  @TempDir Path outbox;

  private TestDomain domain;
  private String handheldToken;
  private RestClient depot;

  @BeforeEach
  void enrolDevices() {
    domain = TestDomain.newDomain();
    handheldToken = enrol("handheld");
    depot = domain.admin().withToken(enrol("depot"));
  }

  @Test
  void handheldThatIsKilledOfflineSendsEachStoredReportOnce() throws IOException {
    try (FaultProxy network = FaultProxy.to(TestServer.baseUri())) {
      // The network fails after Restante has stored the first report.
      network.next(Fault.CUT_AFTER_ANSWER);
      network.always(Fault.CUT_BEFORE_REQUEST);
      try (Program first = handheld(network.uri(), "run", "1", "2", "3")) {
        first.awaitOutput("Stored 3");
        first.awaitThat(() -> !reports().isEmpty());
      }
      try (Program second = handheld(network.uri(), "run", "4", "5")) {
        second.awaitOutput("Stored 5");
      }
      assertThat(handheld(network.uri(), "sync").awaitSuccess()).contains("0 sent, 5 waiting");
      assertThat(reports()).containsExactly("1");
    }

    String output = handheld(TestServer.baseUri(), "sync").awaitSuccess();

    assertThat(output).contains("5 sent, 0 waiting");
    assertThat(reports()).containsExactly("1", "2", "3", "4", "5");
    assertThat(handheld(TestServer.baseUri(), "sync").awaitSuccess()).contains("0 sent, 0 waiting");
  }

  @Test
  void oneCallAnswersAJobAndDiscardsAnEmptyOne() {
    String jobs = mailbox("handheld") + "/envelopes";
    depot.post(jobs, Map.of("messageId", "empty", "body", "")).expect(201);
    depot.post(jobs, Map.of("messageId", "job", "body", "NDcxMQ==")).expect(201);

    String output = handheld(TestServer.baseUri(), "sync").awaitSuccess();

    assertThat(output).contains("empty: DISCARDED", "1 sent, 0 waiting");
    assertThat(reports()).containsExactly("Done: 4711");
    JsonNode mailbox = domain.admin().get(mailbox("handheld")).expect(200).json();
    assertThat(mailbox.required("pendingCount").asInt()).isZero();
  }

  /** Starts the program. Closing it sends SIGKILL. */
  private Program handheld(URI server, String... arguments) {
    return Program.of("node", "../client/js/test/handheld.mjs")
        .arguments(arguments)
        .variable("BASE", server.toString())
        .variable("DOMAIN", domain.domain())
        .variable("TOKEN", handheldToken)
        .variable("OUTBOX", outbox.toString())
        .limit(Duration.ofMinutes(1))
        .start();
  }

  private List<String> reports() {
    JsonNode page = depot.get(mailbox("depot") + "/envelopes").expect(200).json();
    return page.findValuesAsText("body").stream()
        .map(body -> new String(Base64.getDecoder().decode(body), UTF_8))
        .toList();
  }

  private String enrol(String name) {
    String path = "/domains/" + domain.domain() + "/devices/" + name;
    Map<String, ?> enrolment = Map.of("submitTo", List.of("*"), "issueToken", true);
    return domain.admin().put(path, enrolment).expect(201).text("token");
  }

  private String mailbox(String name) {
    return "/domains/" + domain.domain() + "/mailboxes/" + name;
  }
}
