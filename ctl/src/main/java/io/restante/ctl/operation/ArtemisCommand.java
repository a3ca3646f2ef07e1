package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Table;
import picocli.CommandLine.Command;

@Command(
    name = "artemis",
    description = "List the messages that wait in the Artemis of a node, or move them to Restante.",
    subcommands = {ArtemisCommand.ListQueues.class, ArtemisMoveCommand.class},
    footer = {"  restantectl artemis list", "  restantectl artemis move --all --dry-run"})
public final class ArtemisCommand {
  /** Returns the name of the node, and the queues of its brokers. */
  static JsonObject queues(Session session) {
    return session.api().call(Request.get("/admin/artemis/queues"));
  }

  static String nodeOf(JsonObject queues) {
    return "This is the Artemis of the node %s. Each node has its own."
        .formatted(queues.text("node"));
  }

  /** Returns true for a queue whose messages wait for another node of a cluster of Artemis. */
  static boolean isForPeer(JsonObject queue) {
    return queue.has("peerBrokerId");
  }

  static String adviceOnPeer(JsonObject queue) {
    return "These messages wait for another node of the cluster, with the brokerId %s. Start that node if it is down. When this queue is empty, run the move on that node."
        .formatted(queue.text("peerBrokerId"));
  }

  @Command(
      name = "list",
      description = "List the queues and subscriptions of Artemis by their core names.",
      footer = "  restantectl artemis list --url https://node1.example.org:8443")
  static final class ListQueues implements Action {
    @Override
    public ExitCode run(Session session) {
      JsonObject queues = queues(session);
      session.terminal().note(nodeOf(queues));
      session.result(
          queues,
          Table.of("broker name address messages consumers target", queues.objects("items")));
      for (JsonObject queue : queues.objects("items")) {
        if (isForPeer(queue)) {
          session.terminal().note(queue.text("name") + ": " + adviceOnPeer(queue));
        }
      }
      return ExitCode.OK;
    }
  }
}
