package io.restante.ctl.command;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Api;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "restored",
    description =
        "After a restore of the database, raise all sequences so that none is used twice.",
    footer = {
      "  restantectl restored --yes",
      "  restantectl check",
      "  restantectl resume installation"
    })
final class RestoredCommand implements Action {
  @Option(names = "--yes", description = "Confirm that the database was restored.")
  boolean yes;

  @Option(
      names = "--skip",
      paramLabel = "N",
      description = "More than any resource has used since the backup. Default: 1000000.")
  Long skip;

  @Option(names = "--resume", description = "Also resume the installation.")
  boolean resume;

  @Override
  public ExitCode run(Session session) {
    Session.requireYes(yes, "This raises all sequences, and ends the leases of all consumers.");
    Api api = session.api();
    JsonObject raised =
        api.call(
            Request.post("/admin/restored")
                .body(JsonObject.of("skip", skip).with("resume", resume)));
    JsonObject result = raised.with("dispatch", api.call(Request.get("/admin/dispatch")));
    List<String> lines = new ArrayList<>();
    lines.addAll(Table.of("queues mailboxes topics collections sagas skip", List.of(result)));
    lines.add("");
    lines.addAll(
        Table.of(
            "DISPATCH=state OVERDUE-SAGAS=overdue.sagas"
                + " OVERDUE-SCHEDULES=overdue.schedules forwards pushes",
            List.of(result.object("dispatch"))));
    if (raised.has("preparedCommits") && raised.number("preparedCommits") > 0) {
      lines.add("");
      lines.add(
          "Prepared commits that another database decides: %d. See \"restantectl list commits\"."
              .formatted(raised.number("preparedCommits")));
    }
    session.result(result, lines);
    return ExitCode.OK;
  }
}
