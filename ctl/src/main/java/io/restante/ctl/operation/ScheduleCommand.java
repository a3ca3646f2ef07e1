package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Texts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "schedule",
    description = "Send the item of a schedule outside of its plan.",
    subcommands = {ScheduleCommand.Run.class, ScheduleCommand.Backfill.class},
    footer = {"  restantectl schedule run nightly", "  restantectl list occurrences nightly"})
public final class ScheduleCommand {
  @Command(
      name = "run",
      description = "Send one occurrence now.",
      footer = "  restantectl schedule run nightly")
  static final class Run implements Action {
    @Parameters(index = "0", paramLabel = "NAME", description = "The schedule.")
    String name;

    @Override
    public ExitCode run(Session session) {
      Address schedule = session.address(name, Kind.SCHEDULE);
      JsonObject sent = session.api().call(schedule.post("/run"));
      session.result(sent, "Sent %s of the %s.".formatted(sent.text("messageId"), schedule));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "backfill",
      description = "Send the occurrences of a past time, except those that were sent.",
      footer = "  restantectl schedule backfill nightly --from 3d --dry-run")
  static final class Backfill implements Action {
    @Parameters(index = "0", paramLabel = "NAME", description = "The schedule.")
    String name;

    @Option(
        names = "--from",
        required = true,
        paramLabel = "TIME",
        description = "The beginning, or a length such as 3d ago.")
    String from;

    @Option(names = "--to", paramLabel = "TIME", description = "The end. Default: now.")
    String to = "now";

    @Option(names = "--dry-run", description = "Only count.")
    boolean dryRun;

    @Override
    public ExitCode run(Session session) {
      Address schedule = session.address(name, Kind.SCHEDULE);
      JsonObject body =
          JsonObject.of("from", TimeArguments.past("--from", from))
              .with("to", TimeArguments.past("--to", to))
              .with("dryRun", dryRun);
      JsonObject answer;
      long sent = 0;
      do {
        answer = session.api().call(schedule.post("/backfill").body(body));
        sent += answer.number("sent");
        body = body.with("from", answer.text("nextFrom"));
      } while (answer.flag("hasMore"));
      session.result(
          JsonObject.of("sent", sent),
          (dryRun ? "Would send " : "Sent ") + Texts.count(sent, "occurrence") + ".");
      return ExitCode.OK;
    }
  }
}
