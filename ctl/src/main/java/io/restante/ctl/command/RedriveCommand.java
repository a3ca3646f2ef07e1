package io.restante.ctl.command;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "redrive",
    description =
        "Return dead letters to their queue or group. Select them with --id, --reason or --all.",
    footer = {
      "  restantectl dead-letters redrive orders --id order-17",
      "  restantectl dead-letters redrive orders --reason NO_STOCK --dry-run",
      "  restantectl dead-letters redrive orders --all --rate 100",
      "  restantectl dead-letters redrive topics/prices/groups/billing --all"
    })
final class RedriveCommand implements Action {
  private static final int LARGEST_JOB = 1_000_000;
  private static final int GROUP_BATCH = 1_000;
  private static final long POLL_MILLIS = 200;

  @Parameters(paramLabel = "SOURCE", description = "A queue or topics/NAME/groups/NAME.")
  String source;

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "One message, or one position of a group.")
  String id;

  @Option(names = "--reason", paramLabel = "REASON", description = "All with this reason.")
  String reason;

  @Option(names = "--all", description = "All dead letters.")
  boolean all;

  @Option(
      names = "--max",
      paramLabel = "N",
      description = "The most dead letters. Default: 1000000.")
  int max = LARGEST_JOB;

  @Option(names = "--rate", paramLabel = "N", description = "For a queue: the most in a second.")
  Integer rate;

  @Option(
      names = "--to",
      paramLabel = "QUEUE",
      description = "For a queue: move them to another one.")
  String to;

  @Option(names = "--dry-run", description = "Only count.")
  boolean dryRun;

  @Override
  public ExitCode run(Session session) {
    if (Stream.of(id != null, reason != null, all).filter(chosen -> chosen).count() != 1) {
      throw Failure.invalid("Select the dead letters with one of --id, --reason and --all.");
    }
    Session.requireRange("--max", max, 1, LARGEST_JOB);
    Address address = Address.parse(session.domain(), source, Kind.QUEUE, Kind.GROUP);
    JsonObject result;
    if (address.kind() == Kind.GROUP) {
      result = ofGroup(address, session);
    } else {
      result = id == null ? job(address, session) : one(address, session.api());
    }
    long skipped = result.has("skipped") ? result.number("skipped") : 0;
    String count = Texts.count(result.number("redriven"), "dead letter");
    session.result(
        result,
        "%s %s of %s.%s"
            .formatted(
                dryRun ? "Would redrive" : "Redrove",
                count,
                address,
                skipped == 0
                    ? ""
                    : " Skipped " + skipped + ". To see why, redrive one with --id."));
    if (reason != null && result.number("redriven") + skipped == 0) {
      session
          .terminal()
          .note("No dead letter has this reason. See: restantectl dead-letters list " + source);
    }
    return !dryRun && (skipped > 0 || result.flag("stopped")) ? ExitCode.PARTLY : ExitCode.OK;
  }

  private JsonObject one(Address queue, Api api) {
    JsonObject message =
        api.find(queue.get("/messages/{}", id))
            .orElseThrow(
                () ->
                    new Failure(
                        ExitCode.REFUSED,
                        "NOT_FOUND: The %s has no message %s, or you cannot see it. See: restantectl dead-letters list %s"
                            .formatted(queue, id, source)));
    if (!Set.of("DEAD_LETTERED", "PENDING_DEAD_LETTER").contains(message.text("state"))) {
      throw new Failure(
          ExitCode.REFUSED, id + " is no dead letter. It is " + message.text("state") + ".");
    }
    if (!dryRun) {
      JsonObject version =
          JsonObject.of("expectedStateVersion", message.number("stateVersion"))
              .with("expectedGeneration", message.number("generation"));
      api.call(queue.post("/messages/{}/redrive", id).body(version.with("to", to)));
    }
    return JsonObject.of("redriven", 1);
  }

  /** Follows the job for as long as it advances. It runs on the server, also after Ctrl-C. */
  private JsonObject job(Address queue, Session session) {
    JsonObject request =
        JsonObject.of("max", max)
            .with("filter", reason == null ? null : JsonObject.of("reason", reason))
            .with("ratePerSecond", rate)
            .with("to", to)
            .with("includePending", true)
            .with("dryRun", dryRun);
    JsonObject job = session.api().call(queue.post("/dead-letters/redrive").body(request));
    long advanced = System.nanoTime();
    while ("RUNNING".equals(job.text("state"))) {
      String state = "Job %s has redriven %s".formatted(job.text("jobId"), job.number("redriven"));
      session.terminal().progress(state + ".");
      if (System.nanoTime() - advanced > session.timeout().toNanos()) {
        throw new Failure(
            ExitCode.PARTLY,
            state + ", and now waits. It continues on the server. Check that the target has room.");
      }
      pause();
      JsonObject next =
          session.api().call(queue.get("/dead-letters/redrive/{}", job.text("jobId")));
      advanced = next.equals(job) ? advanced : System.nanoTime();
      job = next;
    }
    return job;
  }

  /** Selects first, so that an event that fails again during this command is not redriven twice. */
  private JsonObject ofGroup(Address group, Session session) {
    if (rate != null || to != null) {
      throw Failure.invalid("--rate and --to are only for queues.");
    }
    List<Long> positions =
        session.api().pages(() -> group.get("/dead-letters"), "deadLetters").stream()
            .filter(dead -> !dead.flag("redriven"))
            .filter(dead -> reason == null || reason.equals(dead.text("reason")))
            .filter(dead -> id == null || id.equals(dead.json("position")))
            .map(dead -> dead.number("position"))
            .limit(max)
            .toList();
    if (id != null && positions.isEmpty()) {
      throw new Failure(
          ExitCode.REFUSED, "The group has no dead letter at the position " + id + ".");
    }
    long redriven = dryRun ? positions.size() : 0;
    for (int first = 0; !dryRun && first < positions.size(); first += GROUP_BATCH) {
      List<Long> batch = positions.subList(first, Math.min(positions.size(), first + GROUP_BATCH));
      Request request = group.post("/dead-letters/redrive").body(JsonObject.of("positions", batch));
      redriven += session.api().call(request).number("redriven");
      session.terminal().progress("Redrove " + redriven + " of " + positions.size() + ".");
    }
    return JsonObject.of("redriven", redriven);
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure(ExitCode.PARTLY, "Interrupted. The job continues on the server.");
    }
  }
}
