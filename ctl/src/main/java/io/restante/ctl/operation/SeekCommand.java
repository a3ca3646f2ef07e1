package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Confirmation;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "seek",
    description = "Move a group to another place in its topic. Its leases end.",
    footer = {
      "  restantectl seek prices/billing --time 2h --resume --yes",
      "  restantectl seek prices/billing --after 1200 --yes",
      "  restantectl seek prices/billing --end --resume --yes"
    })
public final class SeekCommand implements Action {
  @Parameters(paramLabel = "GROUP", description = "TOPIC/GROUP.")
  String name;

  @Option(names = "--after", paramLabel = "POSITION", description = "After this position.")
  Long after;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "At this time, or a length such as 2h ago.")
  String time;

  @Option(names = "--beginning", description = "Before the first event.")
  boolean beginning;

  @Option(names = "--end", description = "After the last event.")
  boolean end;

  @Option(names = "--resume", description = "Deliver at once. Otherwise the group is paused.")
  boolean resume;

  @Mixin Confirmation confirmation;

  @Override
  public ExitCode run(Session session) {
    if (Stream.of(after != null, time != null, beginning, end).filter(chosen -> chosen).count()
        != 1) {
      throw Failure.invalid("Name the place with one of --after, --time, --beginning and --end.");
    }
    Address group = session.address(name, Kind.GROUP);
    Object place = JsonObject.of("after", after).with("time", TimeArguments.past("--time", time));
    if (beginning || end) {
      place = end ? "END" : "BEGINNING";
    }
    SeenResource seen = new SeenResource(session.api().call(group.get("")));
    JsonObject body =
        JsonObject.of("to", place)
            .with("expectedGeneration", seen.count("generation"))
            .with("resume", resume);
    if (confirmation.hasStatement()) {
      JsonObject preview = session.api().call(group.post("/seek").body(body.with("dryRun", true)));
      JsonObject effect = preview.object("seek");
      List<Long> stated =
          confirmation.require(
              effectOf(preview).strip(),
              Arrays.asList(seen.etag(), seen.count("generation"), after, time, beginning, end),
              effect.number("after"),
              effect.number("skippedEvents"),
              effect.number("deletedDeadLetters"));
      // The end moves with each new event, so the request names the position that was shown.
      body =
          body.with("to", beginning ? place : JsonObject.of("after", stated.get(0)))
              .with("maxLostEvents", stated.get(1))
              .with("maxLostDeadLetters", stated.get(2));
    }
    JsonObject moved = session.api().call(seen.guard(group.post("/seek").body(body)));
    session.result(
        moved,
        "Moved %s after the position %s.%s%s"
            .formatted(
                group,
                moved.number("checkpoint"),
                effectOf(moved),
                moved.flag("paused")
                    ? " It is paused until: restantectl resume group " + group.shortName()
                    : ""));
    return ExitCode.OK;
  }

  /** Returns a sentence with the numbers of a seek. */
  private static String effectOf(JsonObject group) {
    JsonObject seek = group.object("seek");
    String most = seek.flag("exact") ? "" : "up to ";
    return " The seek skips %s, leaves %s to deliver, and deletes %s."
        .formatted(
            most + Texts.count(seek.number("skippedEvents"), "unfinished event"),
            most + Texts.count(seek.number("remainingEvents"), "event"),
            Texts.count(seek.number("deletedDeadLetters"), "dead letter"));
  }
}
