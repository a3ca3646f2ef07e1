package io.restante.ctl.command;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "tail",
    description = "Print the last events of a topic, and follow it. This removes nothing.",
    footer = {
      "  restantectl tail prices",
      "  restantectl tail prices --follow --type price.changed --json",
      "  restantectl tail prices --from 2027-03-01T10:00:00Z --max 50"
    })
final class TailCommand implements Action {
  private static final int PAGE = 1_000;
  private static final int POLL_SECONDS = 20;

  @Parameters(paramLabel = "TOPIC", description = "The topic.")
  String name;

  @Option(
      names = {"-n", "--last"},
      paramLabel = "N",
      description = "Begin with the last N positions. Default: 10.")
  Long last;

  @Option(names = "--after", paramLabel = "POSITION", description = "Begin after this position.")
  Long after;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description = "Begin at this time, or a length such as 10m ago.")
  String from;

  @Option(
      names = {"-f", "--follow"},
      description = "Wait for new events, until Ctrl-C or --max.")
  boolean follow;

  @Option(names = "--max", paramLabel = "N", description = "End after this number of events.")
  long max = Long.MAX_VALUE;

  @Option(names = "--type", paramLabel = "TYPE", description = "Only events of this type.")
  String type;

  @Option(names = "--key", paramLabel = "KEY", description = "Only events with this key.")
  String key;

  @Override
  public ExitCode run(Session session) {
    if (Stream.of(last, after, from).filter(Objects::nonNull).count() > 1) {
      throw Failure.invalid("Use only one of --last, --after and --from.");
    }
    Session.requireRange("--max", max, 1, Long.MAX_VALUE);
    Address topic = Address.parse(session.domain(), name, Kind.TOPIC);
    Request request =
        from == null
            ? read(topic).query("after", after == null ? start(session.api(), topic) : after)
            : read(topic).query("from", TimeArguments.past("--from", from));
    long left = max;
    while (true) {
      JsonObject page = session.api().call(request.query("limit", Math.min(PAGE, left)));
      for (JsonObject event : page.objects("events")) {
        session.result(event, line(event));
        left--;
      }
      if (left <= 0 || !(follow || page.flag("hasMore"))) {
        return ExitCode.OK;
      }
      request = read(topic).query("cursor", page.text("nextCursor"));
    }
  }

  private Request read(Address topic) {
    Request request = topic.get("/events").query("type", type).query("key", key);
    return follow
        ? request.query("waitSeconds", POLL_SECONDS).waiting(Duration.ofSeconds(POLL_SECONDS))
        : request;
  }

  /** Returns null to begin with the first event, which may be removed at any moment. */
  private Long start(Api api, Address topic) {
    long positions = Objects.requireNonNullElse(last, 10L);
    Session.requireRange("--last", positions, 0, Integer.MAX_VALUE);
    JsonObject state = api.call(topic.get(""));
    return positions >= state.number("storedEvents")
        ? null
        : Long.valueOf(state.number("lastPosition") - positions);
  }

  private static String line(JsonObject event) {
    return String.join(
        "  ",
        event.json("position"),
        event.text("publishedAt"),
        event.text("type"),
        Objects.requireNonNullElse(event.text("key"), "-"),
        event.json("payload"));
  }
}
