package io.restante.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.durability.StoredMailbox;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.IntFunction;

/** Two nodes with one database, and methods that use both nodes at the same time. */
final class Cluster {

  static final int NODES = 2;

  private final OwnServer own;

  private Cluster(OwnServer own) {
    this.own = own;
  }

  static Cluster running() {
    return new Cluster(TwoNodes.running());
  }

  TestDomain newDomain() {
    return TestDomain.newDomain(own.admin(0));
  }

  RestClient admin(int node) {
    return own.admin(node);
  }

  /** Returns the client of a principal for a node. */
  RestClient client(int node, String token) {
    return RestClient.at(own.baseUri(node)).withToken(token);
  }

  /** Returns the mailbox at a node, with the administrator as its caller. */
  RestMailbox at(int node, RestMailbox mailbox) {
    return mailbox.as(admin(node));
  }

  Connection openDatabase() throws SQLException {
    return own.openDatabase();
  }

  StoredMailbox stored(RestMailbox mailbox) throws SQLException {
    try (Connection connection = openDatabase()) {
      return StoredMailbox.read(connection, mailbox.domain(), mailbox.name());
    }
  }

  /** Returns the number in the first column of the first row. */
  long number(String query) throws SQLException {
    try (Connection connection = openDatabase();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      assertThat(row.next()).as(query).isTrue();
      return row.getLong(1);
    }
  }

  /** Executes statements in order, while the nodes run. */
  void execute(String... statements) {
    for (String sql : statements) {
      own.executeBesideTheNodes(sql);
    }
  }

  /** Runs a maintenance task on both nodes at the same time. */
  void fire(String task) {
    Together.call(
        NODES,
        node -> {
          try (Management management = own.management(node)) {
            Timers.trigger(management, task);
          }
          return node;
        });
  }

  /**
   * Sends a request to each node at the same time. Returns the answers in the order of the nodes.
   */
  List<Reply> atOnce(IntFunction<Reply> request) {
    return Together.call(NODES, request);
  }
}
