package io.restante.test.decision;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * An enrolled device, which uses the nodes in turn. Of four jobs, it acknowledges two, discards one
 * and leaves one. It repeats each of its reports until the mailbox has accepted it. Not
 * thread-safe.
 */
final class Handheld {
  static final String UPLINK = "/domains/main/mailboxes/uplink";

  private final OwnServer own;
  private final String name;
  private final String principalId;
  private final String token;
  private final Map<String, String> confirmedOutcomes = new HashMap<>();
  private int turns;
  private int acceptedReports;

  Handheld(OwnServer own, String name) {
    this.own = own;
    this.name = name;
    Map<String, ?> mailbox = Map.of("acknowledgements", "OUTCOME", "defaultTtlSeconds", 5);
    Reply device =
        own.admin(0)
            .put(
                "/domains/main/devices/" + name,
                Map.of("submitTo", List.of("uplink"), "issueToken", true, "mailbox", mailbox))
            .expect(201);
    principalId = device.text("principalId");
    token = device.text("token");
  }

  /** Returns the outcome that a device chooses for a job, or an empty text if it leaves the job. */
  static String choice(String job) {
    return List.of("ACKNOWLEDGED", "ACKNOWLEDGED", "DISCARDED", "").get(Integer.parseInt(job) % 4);
  }

  String name() {
    return name;
  }

  /** Returns the outcome of each job whose acknowledgement or discard was answered as stored. */
  Map<String, String> confirmedOutcomes() {
    return confirmedOutcomes;
  }

  /** Returns the rows that the accepted reports must cause, in their order. */
  List<String> expectedRows() {
    return IntStream.range(0, acceptedReports)
        .mapToObj(number -> "report:%s %s %s".formatted(name, principalId, text(number)))
        .toList();
  }

  /** Submits the next report, and decides on the pending jobs. Fails during an outage. */
  void work() {
    RestClient node = RestClient.at(own.baseUri(turns++ % own.size())).withToken(token);
    String body = Base64.getEncoder().encodeToString(text(acceptedReports).getBytes(UTF_8));
    // All devices use the same ids.
    Map<String, String> report =
        Map.of("messageId", "r" + acceptedReports, "contentType", "text/plain", "body", body);
    assertThat(node.post(UPLINK + "/envelopes", report).status()).isIn(200, 201);
    acceptedReports++;
    for (JsonNode job : node.get(mailbox() + "/envelopes").expect(200).json().path("envelopes")) {
      decide(node, job.required("sender").asText(), job.required("messageId").asText());
    }
  }

  private void decide(RestClient node, String sender, String job) {
    boolean isStored =
        switch (choice(job)) {
          case "ACKNOWLEDGED" -> {
            List<?> items = List.of(Map.of("sender", sender, "messageId", job));
            Reply reply = node.post(mailbox() + "/acknowledgements", Map.of("items", items));
            yield reply.json().at("/items/0/result").asText().equals("COMMITTED");
          }
          case "DISCARDED" -> {
            Map<String, String> discard =
                Map.of("sender", sender, "messageId", job, "reason", "USER_REJECTED");
            Reply reply = node.post(mailbox() + "/discards", discard);
            yield reply.json().path("status").asText().equals("DISCARDED");
          }
          default -> false;
        };
    if (isStored) {
      confirmedOutcomes.put(job, choice(job));
    }
  }

  String mailbox() {
    return "/domains/main/mailboxes/" + name;
  }

  private String text(int number) {
    return name + "/" + number;
  }
}
