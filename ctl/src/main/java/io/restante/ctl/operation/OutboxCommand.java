package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "outbox",
    description = "Repeat an acknowledgement or a webhook call that has failed for good.",
    subcommands = {OutboxCommand.Retry.class},
    footer = {"  restantectl list outbox", "  restantectl outbox retry 17"})
public final class OutboxCommand {
  @Command(
      name = "retry",
      description = "Give an event of the outbox all its attempts again.",
      footer = "  restantectl outbox retry 17")
  static final class Retry implements Action {
    @Parameters(index = "0", paramLabel = "ID", description = "The id of the event.")
    long id;

    @Override
    public ExitCode run(Session session) {
      return session.done(
          Request.post("/admin/outbox/{}/retry", id), "The event " + id + " is tried again.");
    }
  }
}
