package io.restante.ctl.command;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.definition.Applier;
import io.restante.ctl.definition.DefinitionReader;
import io.restante.ctl.definition.Definitions;
import io.restante.ctl.definition.Plan;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Confirmation;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "set",
    description =
        "Change settings of one thing. Its other settings stay. A change that deletes data needs --yes.",
    footer = {
      "  restantectl set queue orders maxAttempts=10 retryFactor=1.5",
      "  restantectl set queue payments 'protected={fields: [/card]}'",
      "  restantectl set push reports concurrency=16",
      "  restantectl set principal ann subject=f:1207",
      "  restantectl set principal ann subject="
    })
final class SetCommand implements Action {
  private static final List<Kind> KINDS =
      Stream.of(Kind.values()).filter(kind -> kind != Kind.DOMAIN && kind != Kind.SAGA).toList();

  @Parameters(
      index = "0",
      paramLabel = "KIND",
      completionCandidates = Kinds.class,
      description = "${COMPLETION-CANDIDATES}.")
  String kind;

  @Parameters(index = "1", paramLabel = "NAME", description = "For a group: TOPIC/GROUP.")
  String name;

  @Parameters(
      index = "2..*",
      arity = "1..*",
      paramLabel = "FIELD=VALUE",
      description = "Fields, as in a file of definitions.")
  Map<String, String> settings = new LinkedHashMap<>();

  @Mixin Confirmation confirmation;

  static final class Kinds extends CompletionCandidates {
    Kinds() {
      super(KINDS);
    }
  }

  @Override
  public ExitCode run(Session session) {
    Address address = Address.named(Kind.among(KINDS, kind), session.domain(), name);
    Api api = session.api();
    Address stored = api.resolve(address);
    JsonObject present = api.call(stored.get(""));
    if (address.kind() == Kind.PRINCIPAL && settings.equals(Map.of("subject", ""))) {
      return session.done(
          new SeenResource(present).guard(stored.delete("/subject")),
          "Removed the subject of " + address + ".");
    }
    if (address.kind() == Kind.FORWARD) {
      // In a file, a forward loses the fields that it lacks.
      Stream.of("peer", "domain", "queue", "prefix")
          .filter(present::has)
          .forEach(field -> settings.putIfAbsent(field, present.text(field)));
    }
    Address named =
        address.kind() == Kind.PRINCIPAL
            ? Address.of(Kind.PRINCIPAL, present.text("name"))
            : address;
    Definitions wanted = DefinitionReader.read(named, settings, session.terminal());
    Plan plan = Plan.of(wanted, api, session.terminal(), new Plan.Mode(false, true));
    if (!plan.losses().isEmpty() || (confirmation.isGiven() && confirmation.hasStatement())) {
      confirmation.require(String.join(" ", plan.losses()), present.text("etag") + plan.losses());
    }
    Applier.makeAll(plan, api, session.terminal());
    session.result(
        plan.toJson(),
        plan.isEmpty() ? List.of("The " + address + " has these settings already.") : plan.lines());
    return ExitCode.OK;
  }
}
