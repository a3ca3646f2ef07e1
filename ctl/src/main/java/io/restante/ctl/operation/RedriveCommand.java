package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
  private static final long POLL_MILLIS = 200;

  @Mixin DeadLetterChoice choice;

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

  @Option(
      names = "--to-source",
      description = "For a dead-letter queue: return its copies to their queues.")
  boolean toSource;

  @Override
  public ExitCode run(Session session) {
    Session.requireRange("--max", max, 1, LARGEST_JOB);
    Address address = choice.address(session);
    JsonObject result;
    if (address.kind() == Kind.GROUP) {
      result = ofGroup(address, session);
    } else {
      result = choice.id == null ? job(address, session) : one(address, session.api());
    }
    long skipped = result.has("skipped") ? result.number("skipped") : 0;
    String count = Texts.count(result.number("redriven"), "dead letter");
    session.result(
        result,
        "%s %s of %s.%s"
            .formatted(
                choice.dryRun ? "Would redrive" : "Redrove",
                count,
                address,
                skipped == 0 ? "" : " Skipped " + skipped + why(result)));
    if (choice.reason != null && result.number("redriven") + skipped == 0) {
      session
          .terminal()
          .note(
              "No dead letter has this reason. See: restantectl dead-letters list "
                  + choice.source);
    }
    return !choice.dryRun && (skipped > 0 || result.flag("stopped"))
        ? ExitCode.PARTLY
        : ExitCode.OK;
  }

  private JsonObject one(Address queue, Api api) {
    JsonObject message = toSource ? choice.message(queue, api) : choice.one(queue, api);
    if (!choice.dryRun) {
      api.call(
          queue
              .post("/messages/{}/redrive", choice.id)
              .body(
                  MessageCommand.version(message)
                      .with("to", to)
                      .with("toSource", toSource ? true : null)));
    }
    return JsonObject.of("redriven", 1);
  }

  /** Follows the job for as long as it advances. It runs on the server, also after Ctrl-C. */
  private JsonObject job(Address queue, Session session) {
    JsonObject request =
        JsonObject.of("max", max)
            .with("filter", choice.reason == null ? null : JsonObject.of("reason", choice.reason))
            .with("ratePerSecond", rate)
            .with("to", to)
            .with("toSource", toSource ? true : null)
            .with("includePending", true)
            .with("dryRun", choice.dryRun);
    JsonObject job = session.api().call(queue.post("/dead-letters/redrive").body(request));
    long advanced = System.nanoTime();
    while ("RUNNING".equals(job.text("state"))) {
      String state = "Job %s has redriven %s".formatted(job.text("jobId"), job.number("redriven"));
      session.terminal().progress(state + (job.has("waitingFor") ? waits(job) : "."));
      if (System.nanoTime() - advanced > session.timeout().toNanos()) {
        throw new Failure(ExitCode.PARTLY, state + waits(job) + " It continues on the server.");
      }
      pause();
      JsonObject next =
          session.api().call(queue.get("/dead-letters/redrive/{}", job.text("jobId")));
      advanced = next.equals(job) ? advanced : System.nanoTime();
      job = next;
    }
    return job;
  }

  private static String waits(JsonObject job) {
    if (!job.has("waitingFor")) {
      return ", and now waits. Check that the installation runs, and that the target has room.";
    }
    String code = job.text("waitingFor");
    String cause =
        switch (code) {
          case "RESOURCE_EXHAUSTED" -> "the target is full";
          case "FORBIDDEN" -> "its principal has lost a grant";
          case "RECOVERY_REQUIRED" -> "the queue or the target needs a repair";
          case "CONFLICT" -> "the target protects less than the queue";
          default -> "its last batch was refused";
        };
    return ", and now waits, because %s (%s).".formatted(cause, code);
  }

  private JsonObject ofGroup(Address group, Session session) {
    if (toSource) {
      throw Failure.invalid("--to-source is only for queues.");
    }
    if (rate != null || to != null) {
      throw Failure.invalid("--rate and --to are only for queues.");
    }
    List<JsonObject> selected = choice.ofGroup(group, session.api(), max);
    return JsonObject.of(
        "redriven", choice.change(group, session, selected, "redrive", "redriven"));
  }

  /** Returns why a job has skipped messages. A dry run names no reason. */
  private static String why(JsonObject job) {
    JsonObject reasons = job.object("skippedFor");
    return reasons == null
        ? ". To see why, redrive one with --id."
        : reasons.names().stream()
            .map(reason -> reasons.number(reason) + " " + reason)
            .collect(Collectors.joining(", ", ": ", "."));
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
