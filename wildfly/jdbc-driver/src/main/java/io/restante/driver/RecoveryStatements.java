package io.restante.driver;

import java.util.Collections;
import java.util.Optional;
import org.mariadb.jdbc.message.ClientMessage;
import org.mariadb.jdbc.message.client.QueryPacket;

/**
 * Changes the statements of Narayana's recovery on {@code xa_commit}. They must wait for the
 * commits of their own node, and for those of no other node.
 */
final class RecoveryStatements {
  private static final String QUERY = "SELECT xid,actionuid from xa_commit ";
  private static final String DELETION = "DELETE from xa_commit where xid in (";

  private RecoveryStatements() {}

  /**
   * Lets the query wait for each row of its node that is not committed yet. Otherwise the recovery
   * would roll back the XA resources of a commit that is still in flight. The index {@code
   * xa_commit_node} keeps the query away from the other rows.
   */
  static ClientMessage lockingIfQuery(ClientMessage message) {
    return message instanceof QueryPacket query && SqlText.beginsWith(query.description(), QUERY)
        ? new QueryPacket(query.description() + " LOCK IN SHARE MODE")
        : message;
  }

  /**
   * Returns the deletion as a join, which locks only the named rows. For a long list, MariaDB would
   * scan the table. With a forced index, 10.11 still locks the row after each key.
   *
   * @return nothing for any other statement
   */
  static Optional<String> deletionByKey(String sql) {
    if (!sql.startsWith(DELETION) || !sql.substring(DELETION.length()).matches("[?,]+\\)")) {
      return Optional.empty();
    }
    int keys = (int) sql.chars().filter(character -> character == '?').count();
    return Optional.of(
        "DELETE xa_commit FROM (%s) ended STRAIGHT_JOIN xa_commit FORCE INDEX (PRIMARY) ON xa_commit.xid = ended.xid"
            .formatted(String.join(" UNION ALL ", Collections.nCopies(keys, "SELECT ? AS xid"))));
  }
}
