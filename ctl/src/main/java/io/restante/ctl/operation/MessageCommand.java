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
    name = "message",
    description = "Cancel or park one message of a queue. To look at one, use show message.",
    subcommands = {MessageCommand.Cancel.class, MessageCommand.Park.class},
    footer = {
      "  restantectl show message orders order-17",
      "  restantectl message cancel orders order-17 --yes"
    })
public final class MessageCommand {
  /** Returns the condition that a message has not changed since it was read. */
  static JsonObject version(JsonObject message) {
    return JsonObject.of("expectedStateVersion", message.number("stateVersion"))
        .with("expectedGeneration", message.number("generation"));
  }

  /** A command for one message. */
  abstract static class OfMessage implements Action {
    @Parameters(index = "0", paramLabel = "QUEUE", description = "The queue.")
    String queue;

    @Parameters(index = "1", paramLabel = "ID", description = "The id of the message.")
    String id;

    ExitCode change(Session session, String verb, String done) {
      Address address = session.address(queue, Kind.QUEUE);
      JsonObject message = session.api().call(address.get("/messages/{}", id));
      return session.done(
          address.post("/messages/{}/" + verb, id).body(version(message)),
          "%s %s in %s.".formatted(done, id, address));
    }
  }

  @Command(
      name = "cancel",
      description = "Finish a message without a delivery, and delete its content.",
      footer = "  restantectl message cancel orders order-17 --yes")
  static final class Cancel extends OfMessage {
    @Option(names = "--yes", description = "Confirm that it is never delivered.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      Session.requireYes(yes, "A cancelled message is never delivered.");
      return change(session, "cancel", "Cancelled");
    }
  }

  @Command(
      name = "park",
      description = "Make a message a dead letter that has waited for room among them.",
      footer = "  restantectl message park orders order-17")
  static final class Park extends OfMessage {
    @Override
    public ExitCode run(Session session) {
      return change(session, "park", "Parked");
    }
  }
}
