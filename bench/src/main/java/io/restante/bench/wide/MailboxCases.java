package io.restante.bench.wide;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.bench.HttpConnection;
import io.restante.bench.WebhookReceiver;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** The cases of mailboxes and devices over REST. Their mailbox is {@code m}. */
final class MailboxCases {
  static final String MAILBOX = "mailboxes/m";
  private static final Map<String, ?> ROOMY =
      Map.of("maxPendingCount", 10_000_000, "maxPendingBytes", 1L << 40);
  private static final Map<String, ?> OUTCOME = Map.of("acknowledgements", "OUTCOME");

  private MailboxCases() {}

  static void create(CaseTrial trial) {
    trial.put(MAILBOX, ROOMY);
  }

  static void fill(CaseTrial trial) {
    fill(trial, Map.of(), _ -> Map.of());
  }

  private static void fill(
      CaseTrial trial, Map<String, ?> settings, IntFunction<Map<String, ?>> more) {
    trial.put(MAILBOX, CaseTrial.merge(ROOMY, settings));
    submitAll(trial, more);
  }

  /** Enrols the devices {@code d0}, {@code d1} and so on. Each may submit to all others. */
  static void enrol(CaseTrial trial) {
    trial.postAll(
        "devices", i -> Map.of("name", "d" + i, "issueToken", true, "submitTo", List.of("d*")));
  }

  /** Enrols the devices, and gives each an envelope. */
  static void fillDevices(CaseTrial trial) {
    enrol(trial);
    submitAll(trial, i -> Map.of("mailbox", "d" + i));
  }

  private static void submitAll(CaseTrial trial, IntFunction<Map<String, ?>> more) {
    trial.postAll(
        "envelopes",
        i ->
            CaseTrial.merge(
                Map.of("mailbox", "m", "messageId", "m" + i, "body", trial.text()), more.apply(i)));
  }

  private static void acknowledgeAll(CaseTrial trial) {
    for (int first = 0; first < trial.size(); first += CaseTrial.BATCH) {
      List<?> items =
          trial
              .get(MAILBOX + "/envelopes?limit=" + CaseTrial.BATCH)
              .required("envelopes")
              .valueStream()
              .map(each -> Map.of("sender", each.get("sender"), "messageId", each.get("messageId")))
              .toList();
      CaseTrial.expect(Math.min(CaseTrial.BATCH, trial.size() - first), items.size());
      trial.post(MAILBOX + "/acknowledgements", Map.of("items", items));
    }
  }

  static void submit(CaseTrial trial) {
    create(trial);
    trial.time(() -> submitAll(trial, _ -> Map.of()));
  }

  static void submitWithShares(CaseTrial trial) {
    trial.put(MAILBOX, CaseTrial.merge(ROOMY, Map.of("maxPendingCountPerSender", 10_000_000)));
    trial.time(() -> submitAll(trial, _ -> Map.of()));
  }

  static void broadcast(CaseTrial trial) {
    enrol(trial);
    trial.time(() -> submitAll(trial, i -> Map.of("mailbox", "d" + i)));
  }

  static void replace(CaseTrial trial) {
    fill(trial, OUTCOME, i -> Map.of("replaceKey", "k" + i));
    trial.time(() -> submitAll(trial, i -> Map.of("replaceKey", "k" + i, "messageId", "n" + i)));
    trial.expect(MAILBOX, "pendingCount", trial.size());
  }

  static void receive(CaseTrial trial) {
    fill(trial);
    trial.time(() -> acknowledgeAll(trial));
  }

  static void drain(CaseTrial trial) {
    fill(trial);
    trial.time(
        () ->
            trial.batches(
                i -> i,
                batch ->
                    trial.call(
                        "POST",
                        MAILBOX + "/drain?limit=" + batch.size(),
                        null,
                        Map.of("Idempotency-Key", trial.domain() + "-" + batch.getFirst()))));
    trial.expect(MAILBOX, "pendingCount", 0);
  }

  static void discard(CaseTrial trial) {
    fill(trial);
    String sender = trial.build().administrator("principalId");
    trial.timeEach(
        i ->
            trial.post(
                MAILBOX + "/discards",
                Map.of("sender", sender, "messageId", "m" + i, "reason", "OTHER")));
  }

  static void discardSender(CaseTrial trial) {
    fill(trial);
    Map<String, ?> all =
        Map.of(
            "sender", trial.build().administrator("principalId"),
            "throughSequence", trial.get(MAILBOX + "/senders").findValue("lastSequence"));
    trial.time(() -> trial.postUntilDone(MAILBOX + "/senders/discard", all));
    trial.expect(MAILBOX, "pendingCount", 0);
  }

  static void receipts(CaseTrial trial) {
    trial.put("mailboxes/own", ROOMY);
    fill(trial, Map.of("acknowledgements", "FINALIZED"), _ -> Map.of("acknowledgeTo", "own"));
    trial.time(
        () -> {
          acknowledgeAll(trial);
          trial.await("mailboxes/own", "pendingCount", trial.size());
        });
  }

  static void reports(CaseTrial trial) {
    QueueCases.create(trial);
    fill(trial, OUTCOME, _ -> Map.of("reportTo", "q"));
    trial.time(
        () -> {
          acknowledgeAll(trial);
          trial.await(QueueCases.QUEUE, "storedMessages", trial.size());
        });
  }

  static void status(CaseTrial trial) {
    fill(trial, OUTCOME, _ -> Map.of());
    trial.timeEach(i -> trial.get(MAILBOX + "/envelopes/status?messageId=m" + i));
  }

  static void forward(CaseTrial trial) {
    QueueCases.create(trial);
    fill(trial, Map.of("retention", "UNTIL_FINALIZED"), _ -> Map.of());
    trial.time(
        () -> {
          trial.put(MAILBOX + "/forward", Map.of("queue", "q"));
          trial.await(QueueCases.QUEUE, "storedMessages", trial.size());
        });
    trial.delete(MAILBOX + "/forward");
  }

  static void wake(CaseTrial trial) {
    WebhookReceiver endpoint = trial.open(new WebhookReceiver());
    enrol(trial);
    trial.put("webhook", Map.of("url", endpoint.url(), "delaySeconds", 0));
    trial.time(
        () -> {
          submitAll(trial, i -> Map.of("mailbox", "d" + i));
          trial.await(() -> endpoint.calls() >= trial.size());
        });
    trial.delete("webhook");
  }

  static void shortenRetention(CaseTrial trial) {
    fill(trial);
    Map<String, ?> change =
        Map.of("domain", trial.domain(), "mailboxPattern", "*", "ttlSeconds", 86_400);
    trial.time(
        () -> {
          JsonNode preview = trial.post("/admin/retention-changes", change);
          String path = "/admin/retention-changes/" + preview.required("id").asText();
          trial.post(
              path + "/apply", Map.of("confirmationToken", preview.get("confirmationToken")));
          trial.await(() -> trial.get(path).path("state").asText().equals("DONE"));
        });
  }

  /** The list counts its items, so the case polls it only after the last device is gone. */
  static void erase(CaseTrial trial) {
    erase(trial, () -> trial.each(i -> trial.delete("devices/d" + i)));
  }

  static void eraseInBatches(CaseTrial trial) {
    erase(
        trial,
        () ->
            trial.batches(
                i -> "d" + i, names -> trial.post("device-erasures", Map.of("names", names))));
  }

  private static void erase(CaseTrial trial, Runnable requests) {
    fillDevices(trial);
    String principals = "/principals?limit=1&prefix=device:" + trial.domain() + ":";
    trial.time(
        () -> {
          requests.run();
          trial.await(() -> !trial.exists("devices/d" + (trial.size() - 1)));
          trial.await(() -> trial.get(principals).required("principals").isEmpty());
        });
  }

  /** Measures the first request of each device, whose token the node has not seen. */
  static void logIn(CaseTrial trial) {
    List<String> tokens = new ArrayList<>();
    trial.batches(
        i -> Map.of("name", "d" + i, "issueToken", true),
        items ->
            tokens.addAll(trial.post("devices", Map.of("items", items)).findValuesAsText("token")));
    String mailboxes = "/restante/v1/domains/" + trial.domain() + "/mailboxes/d";
    trial.timeEach(
        i -> {
          try (HttpConnection device = new HttpConnection(URI.create(trial.url()), tokens.get(i))) {
            device.expect(200, "GET", mailboxes + i + "/envelopes", null, new byte[0]);
          }
        });
  }
}
