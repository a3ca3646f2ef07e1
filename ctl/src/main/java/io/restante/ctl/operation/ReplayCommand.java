package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "replay",
    description = "Deliver finished events to one group again.",
    footer = {
      "  restantectl replay prices/billing 20 21",
      "  restantectl replay prices/billing --key lamp"
    })
public final class ReplayCommand implements Action {
  @Parameters(index = "0", paramLabel = "GROUP", description = "TOPIC/GROUP.")
  String name;

  @Parameters(index = "1..*", paramLabel = "POSITION", description = "Up to 1000 positions.")
  List<Long> positions;

  @Option(names = "--key", paramLabel = "KEY", description = "All events with this key.")
  String key;

  @Override
  public ExitCode run(Session session) {
    if ((positions == null) == (key == null)) {
      throw Failure.invalid("Name either positions or --key.");
    }
    Address group = session.address(name, Kind.GROUP);
    JsonObject body = JsonObject.of("positions", positions).with("key", key);
    JsonObject answer;
    long replayed = 0;
    do {
      answer = session.api().call(group.post("/replay").body(body));
      replayed += answer.number("replayed");
      body = body.with("after", answer.number("through"));
    } while (answer.flag("hasMore"));
    session.result(
        JsonObject.of("replayed", replayed),
        "Replayed %s to %s.".formatted(Texts.count(replayed, "event"), group));
    return ExitCode.OK;
  }
}
