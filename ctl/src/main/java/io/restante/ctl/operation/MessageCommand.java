package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Confirmation;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

    /** The queue is read first, so that its etag cannot belong to a successor of the message. */
    record SeenMessage(SeenResource queue, JsonObject message) {}

    SeenMessage read(Session session) {
      Address address = session.address(queue, Kind.QUEUE);
      return new SeenMessage(
          SeenResource.ifVisible(session.api(), address.get("")),
          session.api().call(address.get("/messages/{}", id)));
    }

    ExitCode change(Session session, SeenMessage seen, String verb, String done) {
      Address address = session.address(queue, Kind.QUEUE);
      return session.done(
          seen.queue()
              .guard(address.post("/messages/{}/" + verb, id).body(version(seen.message()))),
          "%s %s in %s.".formatted(done, id, address));
    }
  }

  @Command(
      name = "cancel",
      description = "Finish a message without a delivery, and delete its content.",
      footer = "  restantectl message cancel orders order-17 --yes")
  static final class Cancel extends OfMessage {
    @Mixin Confirmation confirmation;

    @Override
    public ExitCode run(Session session) {
      String effect = "The cancelled message " + id + " is never delivered.";
      SeenMessage seen = confirmation.look(effect, () -> read(session));
      confirmation.require(effect, seen.queue().etag() + version(seen.message()));
      return change(session, seen, "cancel", "Cancelled");
    }
  }

  @Command(
      name = "park",
      description = "Make a message a dead letter that has waited for room among them.",
      footer = "  restantectl message park orders order-17")
  static final class Park extends OfMessage {
    @Override
    public ExitCode run(Session session) {
      return change(session, read(session), "park", "Parked");
    }
  }
}
