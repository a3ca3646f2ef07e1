package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "saga",
    description = "Finish a saga that waits for a decision.",
    subcommands = {SagaCommand.Complete.class, SagaCommand.Cancel.class},
    footer = {
      "  restantectl list sagas --state TIMED_OUT",
      "  restantectl saga cancel order-17 --yes"
    })
public final class SagaCommand {
  /** A command that finishes a saga, unless it changes at the same time. */
  abstract static class OfSaga implements Action {
    @Parameters(index = "0", paramLabel = "ID", description = "The saga.")
    String id;

    @Option(names = "--yes", description = "Confirm it.")
    boolean yes;

    ExitCode finish(Session session, String verb, String done) {
      Address saga = Address.named(Kind.SAGA, session.domain(), id);
      Session.requireYes(yes, "A finished saga cannot continue.");
      long revision = session.api().call(saga.get("")).number("revision");
      return session.done(
          saga.post('/' + verb).body(JsonObject.EMPTY).ifRevision(revision),
          done + " " + saga + ".");
    }
  }

  @Command(
      name = "complete",
      description = "Finish a saga, and send nothing.",
      footer = "  restantectl saga complete order-17 --yes")
  static final class Complete extends OfSaga {

    @Override
    public ExitCode run(Session session) {
      return finish(session, "complete", "Completed");
    }
  }

  @Command(
      name = "cancel",
      description = "Finish a saga, and send the undo items of its steps.",
      footer = "  restantectl saga cancel order-17 --yes")
  static final class Cancel extends OfSaga {

    @Override
    public ExitCode run(Session session) {
      return finish(session, "cancel", "Cancelled");
    }
  }
}
