package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "upgrade",
    description = "Complete an upgrade without waiting for its hour.",
    subcommands = {UpgradeCommand.Complete.class},
    footer = {"  restantectl status", "  restantectl upgrade complete --yes"})
public final class UpgradeCommand {
  @Command(
      name = "complete",
      description = "Keep the earlier release from starting on this database.",
      footer = "  restantectl upgrade complete --yes")
  static final class Complete implements Action {
    @Option(names = "--yes", description = "Confirm it.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      Session.requireYes(
          yes,
          "Each node of the earlier release must have ended. Afterwards, only a backup leads back.");
      return session.done(Request.post("/admin/upgrade/complete"), "The upgrade is complete.");
    }
  }
}
