package io.restante.ctl.command;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Table;
import io.restante.ctl.terminal.Texts;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "check",
    description =
        "Compare the counters of resources with their rows, in all domains or in --domain.",
    footer = {"  restantectl check", "  restantectl check queues --name 'orders*' --repair"})
final class CheckCommand implements Action {
  /** Topics come before their groups, because the repair of a group needs a consistent topic. */
  private static final List<Kind> KINDS =
      List.of(Kind.QUEUE, Kind.MAILBOX, Kind.TOPIC, Kind.GROUP, Kind.COLLECTION);

  @Parameters(
      paramLabel = "KIND",
      completionCandidates = Kinds.class,
      description = "${COMPLETION-CANDIDATES}. Default: all.")
  List<String> words = new ArrayList<>();

  @Option(
      names = "--name",
      paramLabel = "PATTERN",
      description = "A name, or its beginning and *. For groups, that of their topic.")
  String pattern = "*";

  @Option(
      names = "--repair",
      description = "Correct the counters. A repaired group delivers events again.")
  boolean repair;

  private final List<JsonObject> inconsistent = new ArrayList<>();
  private long checked;

  static final class Kinds extends CompletionCandidates {
    Kinds() {
      super(KINDS);
    }
  }

  @Override
  public ExitCode run(Session session) {
    List<Kind> chosen = words.stream().map(word -> Kind.among(KINDS, word)).toList();
    KINDS.stream()
        .filter(k -> chosen.isEmpty() || chosen.contains(k))
        .forEach(k -> check(k, session));
    List<String> lines = new ArrayList<>();
    if (!inconsistent.isEmpty()) {
      lines.addAll(Table.of("kind domain name SINCE=inconsistentSince repaired", inconsistent));
    }
    lines.add(
        "Checked %s. Inconsistent: %s."
            .formatted(Texts.count(checked, "resource"), inconsistent.size()));
    session.result(JsonObject.of("checked", checked).with("inconsistent", inconsistent), lines);
    if (inconsistent.isEmpty() || repair) {
      return ExitCode.OK;
    }
    session.terminal().note("These resources refuse writes until: restantectl check --repair");
    return ExitCode.FOUND;
  }

  private void check(Kind kind, Session session) {
    JsonObject selection =
        JsonObject.of(kind.word() + "Pattern", pattern)
            .with("domain", session.chosenDomain().orElse(null));
    String cursor = null;
    do {
      JsonObject page =
          session
              .api()
              .call(
                  Request.post("/admin/check").body(selection.with("cursor", cursor)).withoutKey());
      checked += page.number("checked");
      for (JsonObject found : page.objects("inconsistent")) {
        if (repair) {
          session.api().call(Request.post("/admin/check/repair").body(toRepair(kind, found)));
        }
        inconsistent.add(
            found
                .with("kind", kind.word())
                .with("name", found.text(kind.word()))
                .with("repaired", repair));
      }
      session.terminal().progress("Checked " + checked + " resources, last " + kind.plural() + ".");
      cursor = page.flag("hasMore") ? page.text("nextCursor") : null;
    } while (cursor != null);
  }

  private static JsonObject toRepair(Kind kind, JsonObject found) {
    Address address = Address.named(kind, found.text("domain"), found.text(kind.word()));
    JsonObject request =
        JsonObject.of("domain", address.domain()).with(kind.word(), address.name());
    return kind == Kind.GROUP ? request.with("topic", address.parent().name()) : request;
  }
}
