package io.restante.ctl.operation;

import io.restante.client.error.RestanteClientException;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import io.restante.identifier.Identifiers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "move",
    description = {
      "Move the messages of queues from the node's Artemis to Restante, in their order.",
      "They go to the tail of each target, so move them before producers send to Restante."
    },
    footer = {
      "  restantectl artemis move --all --dry-run",
      "  restantectl artemis move jms.queue.orders jms.queue.DLQ",
      "  restantectl artemis move shop.billing --to billing-backlog"
    })
final class ArtemisMoveCommand implements Action {
  private static final String SEE_LIST = " See: restantectl artemis list";

  @Parameters(
      paramLabel = "QUEUE",
      description = "The core name of a queue or subscription. The prefix jms.queue. is optional.")
  List<String> names = new ArrayList<>();

  @Option(names = "--all", description = "Move each queue that has messages.")
  boolean all;

  @Option(
      names = "--to",
      paramLabel = "QUEUE",
      description = "The target of one queue or subscription. Default: the queue that MDBs read.")
  String to;

  @Option(
      names = "--broker",
      paramLabel = "NAME",
      description = "Only this server of the subsystem messaging-activemq.")
  String broker;

  @Option(
      names = "--skip-failed",
      description = "Leave a message that cannot move in Artemis, and move those behind it.")
  boolean skipFailed;

  @Option(names = "--dry-run", description = "Check each message, and change nothing.")
  boolean dryRun;

  private final List<ArtemisQueueMove> moves = new ArrayList<>();

  @Override
  public ExitCode run(Session session) {
    JsonObject options = options(session);
    JsonObject listing = ArtemisCommand.queues(session);
    session.terminal().note(ArtemisCommand.nodeOf(listing));
    try {
      moveEach(session, selected(listing), options);
      if (all && !dryRun) {
        // Artemis has put the expired messages of the first pass into its expiry queues.
        moveEach(session, selected(ArtemisCommand.queues(session)), options);
      }
    } catch (RestanteClientException failure) {
      Failure cause = session.api().explain(failure);
      cause.lines().forEach(session.terminal()::note);
      printTotal(session, listing);
      throw new Failure(
          cause.exitCode(), "To continue, repeat the command. No message is lost or stored twice.");
    }
    printTotal(session, listing);
    return moves.stream().allMatch(ArtemisQueueMove::isComplete) ? ExitCode.OK : ExitCode.PARTLY;
  }

  private JsonObject options(Session session) {
    if (all != names.isEmpty()) {
      throw Failure.invalid("Give either the names of queues or --all." + SEE_LIST);
    }
    if (to != null && names.size() != 1) {
      throw Failure.invalid("--to needs the name of exactly one queue or subscription.");
    }
    // A forgotten RESTANTE_DOMAIN must not put the messages where no MDB reads them.
    return JsonObject.of("domain", session.chosenDomain().orElse(null))
        .with(
            "to", to == null ? null : Address.parse(Identifiers.MAIN_DOMAIN, to, Kind.QUEUE).name())
        .with("dryRun", dryRun ? true : null)
        .with("skipFailed", skipFailed ? true : null);
  }

  private List<JsonObject> selected(JsonObject listing) {
    List<JsonObject> queues =
        broker == null
            ? listing.objects("items")
            : having(listing.objects("items"), "broker", broker);
    if (broker != null && queues.isEmpty()) {
      throw new Failure(ExitCode.REFUSED, "No broker " + broker + " has queues." + SEE_LIST);
    }
    if (all) {
      return queues.stream().filter(queue -> queue.number("messages") > 0).toList();
    }
    List<JsonObject> named = names.stream().map(name -> named(queues, name)).toList();
    return Stream.concat(
            named.stream(), queues.stream().filter(queue -> mayHoldPartOf(named, queue)))
        .distinct()
        .toList();
  }

  /** The messages for a node that is down share one queue, whatever their own queues are. */
  private static boolean mayHoldPartOf(List<JsonObject> named, JsonObject queue) {
    return ArtemisCommand.isForPeer(queue)
        && queue.number("consumers") == 0
        && !having(named, "brokerId", queue.text("brokerId")).isEmpty();
  }

  private static JsonObject named(List<JsonObject> queues, String name) {
    List<JsonObject> exact = having(queues, "name", name);
    List<JsonObject> found = exact.isEmpty() ? having(queues, "name", "jms.queue." + name) : exact;
    if (found.isEmpty()) {
      throw new Failure(
          ExitCode.REFUSED,
          "Artemis has no queue or subscription with the core name " + name + "." + SEE_LIST);
    }
    if (found.size() > 1) {
      throw Failure.invalid(
          "Several brokers have the queue " + name + ". Add --broker." + SEE_LIST);
    }
    return found.get(0);
  }

  private static List<JsonObject> having(List<JsonObject> queues, String field, String value) {
    return queues.stream().filter(queue -> value.equals(queue.text(field))).toList();
  }

  private void moveEach(Session session, List<JsonObject> queues, JsonObject options) {
    for (JsonObject queue : queues) {
      if (moves.stream().anyMatch(earlier -> !earlier.isComplete() && earlier.isOf(queue))) {
        continue;
      }
      ArtemisQueueMove move = new ArtemisQueueMove(queue, options);
      moves.add(move);
      try {
        move.run(session);
      } finally {
        if (!session.json()) {
          move.lines().forEach(session.terminal()::print);
        }
      }
    }
  }

  private void printTotal(Session session, JsonObject listing) {
    List<JsonObject> results = moves.stream().map(ArtemisQueueMove::json).toList();
    long moved = results.stream().mapToLong(result -> result.number("moved")).sum();
    long incomplete = moves.stream().filter(move -> !move.isComplete()).count();
    session.result(
        JsonObject.of("node", listing.text("node")).with("moved", moved).with("queues", results),
        "%s %s in total.%s"
            .formatted(
                dryRun ? "Would move" : "Moved",
                Texts.count(moved, "message"),
                incomplete == 0 ? "" : " Incomplete: " + Texts.count(incomplete, "queue") + "."));
  }
}
