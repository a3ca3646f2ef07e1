package io.restante.ctl.command;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Table;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "show",
    description = "Show the settings and the counters of one thing.",
    footer = {"  restantectl show queue orders", "  restantectl show group prices/billing --json"})
final class ShowCommand implements Action {
  private static final List<Kind> KINDS =
      Stream.of(Kind.values()).filter(kind -> kind != Kind.DOMAIN).toList();

  @Parameters(
      index = "0",
      paramLabel = "KIND",
      description =
          "queue, forward, mailbox, topic, group, collection, schedule, saga or principal.")
  String kind;

  @Parameters(index = "1", paramLabel = "NAME", description = "For a group: TOPIC/GROUP.")
  String name;

  @Override
  public ExitCode run(Session session) {
    Address address = Address.named(Kind.among(KINDS, kind), session.domain(), name);
    JsonObject thing = session.api().call(session.api().resolve(address).get(""));
    session.result(thing, Table.of(thing));
    return ExitCode.OK;
  }
}
