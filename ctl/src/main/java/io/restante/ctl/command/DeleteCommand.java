package io.restante.ctl.command;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.ExitCode;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "delete",
    description = "Delete one thing. A principal is disabled for good.",
    footer = {
      "  restantectl delete queue hello --yes",
      "  restantectl delete topic prices --yes --force"
    })
final class DeleteCommand implements Action {
  private static final List<Kind> WITH_CONTENT =
      List.of(Kind.QUEUE, Kind.MAILBOX, Kind.TOPIC, Kind.COLLECTION);
  private static final List<Kind> KINDS =
      Stream.of(Kind.values()).filter(kind -> kind != Kind.DOMAIN && kind != Kind.SAGA).toList();

  @Parameters(
      index = "0",
      paramLabel = "KIND",
      description = "queue, forward, mailbox, topic, group, collection, schedule or principal.")
  String kind;

  @Parameters(index = "1", paramLabel = "NAME", description = "For a group: TOPIC/GROUP.")
  String name;

  @Option(names = "--yes", description = "Confirm the deletion.")
  boolean yes;

  @Option(
      names = "--force",
      description = "Also delete the content of a queue, mailbox, topic or collection.")
  boolean force;

  @Override
  public ExitCode run(Session session) {
    Address address = Address.named(Kind.among(KINDS, kind), session.domain(), name);
    Session.requireYes(yes, "The deletion of " + address + " cannot be undone.");
    Request request = session.api().resolve(address).delete();
    session
        .api()
        .call(
            force && WITH_CONTENT.contains(address.kind())
                ? request.query("force", true)
                : request);
    session.result(
        JsonObject.of("kind", address.kind().word())
            .with("name", address.path())
            .with("deleted", true),
        (address.kind() == Kind.PRINCIPAL ? "Disabled " : "Deleted ") + address + ".");
    return ExitCode.OK;
  }
}
