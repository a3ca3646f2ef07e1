package io.restante.node;

import io.restante.node.ServerMarks.Mark;
import io.restante.node.ServerMarks.View;
import java.util.Optional;

/**
 * Decides whether this node must leave the writes to a node on another database server (ADR 48).
 *
 * <ul>
 *   <li>After a failover, the marks of the other nodes still name the former server. So only a mark
 *       that has appeared between two views on one server proves a conflict.
 *   <li>Of two such nodes, the one with the later name yields. So the other one continues.
 *   <li>A node that yields writes no marks. It waits until no running node has a mark of another
 *       server, whatever its name.
 *   <li>A read-only server is no conflict. After a switchover, the former primary gets the new
 *       marks by replication. Only its own refusal of a write makes the pool leave it.
 * </ul>
 */
final class ServerComparison {
  private final String node;
  private View previous;
  private boolean yields;

  ServerComparison(String node) {
    this.node = node;
  }

  /** Returns a sentence that names both servers if this node must not write. */
  synchronized Optional<String> compare(View view) {
    Optional<Mark> conflict =
        view.marks().stream()
            .filter(mark -> view.takesWrites() && !mark.server().equals(view.server()))
            .filter(mark -> yields || (mark.node().compareTo(node) < 0 && isNew(mark, view)))
            .findFirst();
    previous = view;
    yields = conflict.isPresent();
    return conflict.map(
        mark ->
            "The node %s has last written to the database server %s, but this node uses %s."
                .formatted(mark.node(), mark.server(), view.server()));
  }

  /** Lets each mark of another server count, for a node that has written nothing yet. */
  synchronized void requireAgreement() {
    yields = true;
  }

  /** Notes an outage, during which the writer may have moved away and back. */
  synchronized void interrupted() {
    previous = null;
  }

  private boolean isNew(Mark mark, View view) {
    return previous != null
        && previous.takesWrites()
        && previous.server().equals(view.server())
        && !previous.marks().contains(mark);
  }
}
