package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "commit",
    description = "End a commit that is in doubt.",
    subcommands = {CommitCommand.Finish.class, CommitCommand.Abort.class},
    footer = {
      "  restantectl list commits",
      "  restantectl commit abort " + CommitCommand.EXAMPLE + " --probe --yes"
    })
public final class CommitCommand {
  static final String EXAMPLE = "017987148000005f0c2a91d47be683";

  abstract static class Ending implements Action {
    @Parameters(index = "0", paramLabel = "ID", description = "The commit.")
    String id;

    @Option(names = "--yes", description = "Confirm it.")
    boolean yes;

    @Option(
        names = "--probe",
        description = "Refuse if its database disagrees, or does not answer.")
    boolean probe;

    Request request(String path) {
      return Request.post(path, id).query("probe", probe);
    }
  }

  @Command(
      name = "finish",
      description = "Store its sends and acknowledgements.",
      footer = "  restantectl commit finish " + EXAMPLE + " --probe --yes")
  static final class Finish extends Ending {
    @Override
    public ExitCode run(Session session) {
      Session.requireYes(yes, "If the transaction was rolled back, its work is lost.");
      return session.done(
          request("/admin/commits/{}/finish"), "The commit " + id + " is finished.");
    }
  }

  @Command(
      name = "abort",
      description = "Drop its sends, and deliver its messages again.",
      footer = "  restantectl commit abort " + EXAMPLE + " --probe --yes")
  static final class Abort extends Ending {
    @Override
    public ExitCode run(Session session) {
      Session.requireYes(yes, "If the transaction was committed, its work is done twice.");
      return session.done(request("/admin/commits/{}/abort"), "The commit " + id + " is aborted.");
    }
  }
}
