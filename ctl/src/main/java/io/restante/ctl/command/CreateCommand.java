package io.restante.ctl.command;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.definition.Applier;
import io.restante.ctl.definition.DefinitionReader;
import io.restante.ctl.definition.Definitions;
import io.restante.ctl.definition.Plan;
import io.restante.ctl.operation.GrantCommand;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "create",
    description = "Create one thing, unless it exists. To change one, use set.",
    footer = {
      "  restantectl create queue hello",
      "  restantectl create queue orders --set maxAttempts=3",
      "  restantectl create group prices/billing --set 'filter={types: [price.*]}'",
      "  restantectl create mailbox-forward reports --set queue=reports",
      "  restantectl create principal shop --grant queue:enqueue=queues/orders"
    })
final class CreateCommand implements Action {
  private static final List<Kind> KINDS =
      Stream.of(Kind.values()).filter(kind -> kind != Kind.SAGA).toList();

  @Parameters(
      index = "0",
      paramLabel = "KIND",
      completionCandidates = Kinds.class,
      description = "${COMPLETION-CANDIDATES}.")
  String kind;

  @Parameters(
      index = "1",
      paramLabel = "NAME",
      description = "For a group: TOPIC/GROUP. For a forward: its source.")
  String name;

  @Option(
      names = "--set",
      paramLabel = "FIELD=VALUE",
      description = "A field, as in a file of definitions.")
  Map<String, String> settings = new LinkedHashMap<>();

  @Option(
      names = "--grant",
      paramLabel = "CAPABILITY=RESOURCE",
      description = "A grant of a principal in the domain.")
  List<String> grants = new ArrayList<>();

  static final class Kinds extends CompletionCandidates {
    Kinds() {
      super(KINDS);
    }
  }

  @Override
  public ExitCode run(Session session) {
    Address address = Address.named(Kind.among(KINDS, kind), session.domain(), name);
    if (!grants.isEmpty()) {
      settings.put(
          "grants",
          Json.write(grants.stream().map(g -> GrantCommand.parse(g, session.domain())).toList()));
    }
    if (address.kind() == Kind.PRINCIPAL) {
      settings.putIfAbsent("kind", "APPLICATION");
    }
    Definitions wanted = DefinitionReader.read(address, settings, session.terminal());
    Plan plan = Plan.of(wanted, session.api(), session.terminal(), Plan.Mode.USUAL);
    if (!plan.onlyCreates()) {
      plan.lines().forEach(session.terminal()::note);
      throw new Failure(
          ExitCode.REFUSED,
          "The " + address + " exists, and differs as shown. To change it, use restantectl set.");
    }
    Applier.makeAll(plan, session.api(), session.terminal());
    session.result(
        JsonObject.of("kind", address.kind().word())
            .with("name", address.path())
            .with("created", !plan.isEmpty()),
        plan.isEmpty() ? "The " + address + " exists already." : "Created " + address + ".");
    return ExitCode.OK;
  }
}
