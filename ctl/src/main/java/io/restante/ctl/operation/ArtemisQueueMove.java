package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Moves one queue of Artemis in a series of requests, and adds up their results. */
final class ArtemisQueueMove {
  /** The time for the node's work, in addition to the timeout of a request. */
  private static final Duration WORK = Duration.ofSeconds(30);

  private final JsonObject queue;
  private final JsonObject request;

  /** The node stops a move after 1,000 failures. */
  private final List<JsonObject> failures = new ArrayList<>();

  private JsonObject last;
  private boolean hasEnded;
  private long moved;
  private long duplicates;
  private long expired;

  ArtemisQueueMove(JsonObject queue, JsonObject options) {
    this.queue = queue;
    this.request =
        options.with("brokerId", queue.text("brokerId")).with("queue", queue.text("name"));
    this.last = JsonObject.of("remaining", queue.number("messages"));
  }

  void run(Session session) {
    if (ArtemisCommand.isForPeer(queue)) {
      stop("CONFLICT", ArtemisCommand.adviceOnPeer(queue));
      return;
    }
    if (queue.flag("subscription") && !request.has("to")) {
      String advice =
          "A subscription moves only into a queue that you name: restantectl artemis move '%s' --to QUEUE"
              .formatted(queue.text("name").replace("'", "'\\''"));
      stop("VALIDATION_FAILED", advice);
      return;
    }
    do {
      JsonObject body = request.with("cursor", last.text("cursor"));
      last =
          session
              .api()
              .call(Request.post("/admin/artemis/moves").body(body).withoutKey().waiting(WORK));
      moved += last.number("moved");
      duplicates += last.number("duplicates");
      expired += last.number("expired");
      failures.addAll(last.objects("failures"));
      hasEnded = !last.has("cursor");
      if (!hasEnded) {
        session.terminal().progress(summary());
      }
    } while (!hasEnded);
  }

  private void stop(String code, String detail) {
    last = last.with("stop", JsonObject.of("code", code).with("detail", detail));
  }

  boolean isOf(JsonObject other) {
    return queue.text("brokerId").equals(other.text("brokerId"))
        && queue.text("name").equals(other.text("name"));
  }

  boolean isComplete() {
    return hasPassed() && last.number("remaining") == 0;
  }

  private boolean hasPassed() {
    return hasEnded && !last.has("stop") && failures.isEmpty();
  }

  JsonObject json() {
    return JsonObject.of("broker", queue.text("broker"))
        .with("queue", queue.text("name"))
        .with("target", last.text("target"))
        .with("moved", moved)
        .with("duplicates", duplicates)
        .with("expired", expired)
        .with("remaining", last.number("remaining"))
        .with("failures", failures)
        .with("stop", last.object("stop"));
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(summary()));
    for (JsonObject failure : failures) {
      String id = failure.has("messageId") ? " (" + failure.text("messageId") + ")" : "";
      lines.add(
          "  Message %s%s cannot move. %s".formatted(failure.text("coreId"), id, cause(failure)));
    }
    if (last.has("stop")) {
      lines.add("  Stopped. " + cause(last.object("stop")));
    }
    if (!request.flag("skipFailed") && !failures.isEmpty()) {
      lines.add("  To skip failed messages, add --skip-failed. Later messages then overtake them.");
    }
    if (hasPassed() && !isComplete()) {
      lines.add("  The queue has further messages. Stop its producers, and repeat the command.");
    }
    return lines;
  }

  private String summary() {
    boolean dryRun = request.flag("dryRun");
    return queue.text("name")
        + (dryRun ? ": would move " : ": moved ")
        + Texts.count(moved, "message")
        + (last.has("target") ? " to " + last.text("target") + "." : ".")
        + unlessZero("Already stored", duplicates)
        + unlessZero("Expired", expired)
        + unlessZero(dryRun ? "Not checked" : "Still in Artemis", last.number("remaining"));
  }

  private static String unlessZero(String label, long number) {
    return number == 0 ? "" : " " + label + ": " + number + ".";
  }

  private static String cause(JsonObject problem) {
    return problem.text("code") + ": " + problem.text("detail");
  }
}
