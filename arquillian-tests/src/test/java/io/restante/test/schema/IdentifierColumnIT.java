package io.restante.test.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.TestServer;
import io.restante.test.route.QueueCalls;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Columns with identifiers compare them byte by byte. */
class IdentifierColumnIT {

  /** The columns with free text. All other text columns have identifiers or constants. */
  private static final Set<String> FREE_TEXT =
      Set.of(
          "access_token.label",
          "collection.protection",
          "dead_letter_route.error_detail",
          "jwt_issuer.issuer",
          "lease_holder.node_name",
          "node.checks",
          "node.consumers",
          "node.db_server",
          "audit_record.changes",
          "node.name",
          "node.node_identifier",
          "prepared_part.facts",
          "prepared_part.origin",
          "prepared_part.purpose",
          "principal.subject",
          "queue.protection",
          "schedule.note",
          "topic.protection",
          "topic_event.filter_headers",
          "topic_latest.filter_headers",
          "topic_group.filter",
          "inbox_reservation.origin",
          "inbox_reservation.scope",
          "inbox_reservation.message_id",
          "inbox_conversion.scope",
          "inbox_conversion.message_id",
          "inbox_failure.scope",
          "inbox_failure.message_id",
          "inbox.scope",
          "inbox.message_id",
          "inbox.message_type",
          "inbox.conversation_id",
          "inbox.correlation_id",
          "inbox.causation_id",
          "inbox.last_error",
          "xa_commit.transactionManagerID");

  private static final String IDENTIFIER = "alike-a";
  private static final List<String> ALIKE = List.of("ALIKE-A", "alike-a ", "Alike-a", "alike-");

  private Connection connection;

  @BeforeEach
  void open() throws SQLException {
    connection = TestServer.openDatabase();
    connection.setAutoCommit(false);
  }

  @AfterEach
  void close() throws SQLException {
    connection.rollback();
    connection.close();
  }

  @AfterAll
  static void deleteForwards() {
    QueueCalls.deleteForwards();
  }

  @Test
  void identifiersThatDifferOnlyInCaseOrATrailingSpaceAreDifferent() throws SQLException {
    StoredRows rows = new StoredRows();
    try (Statement statement = connection.createStatement()) {
      // In some columns, constraints would refuse the identifier.
      statement.execute("SET check_constraint_checks = 0");
    }
    for (Schema.Column column : new Schema(connection).textColumns()) {
      if (!FREE_TEXT.contains(column.name())) {
        rows.change(connection, column.table(), column.column() + " = '" + IDENTIFIER + "'");

        assertThat(ALIKE)
            .as(column.name())
            .allSatisfy(alike -> assertThat(count(column, alike)).as(alike).isZero());
        assertThat(count(column, IDENTIFIER)).as(column.name()).isEqualTo(1);
        connection.rollback();
      }
    }
  }

  @Test
  void everyTextColumnHasABinaryCollation() throws SQLException {
    for (Schema.Column column : new Schema(connection).textColumns()) {
      String wanted = FREE_TEXT.contains(column.name()) ? "utf8mb4_nopad_bin" : "ascii_nopad_bin";
      assertThat(column.collation()).as(column.name()).isEqualTo(wanted);
    }
  }

  private long count(Schema.Column column, String identifier) throws SQLException {
    String query = "SELECT COUNT(*) FROM %s WHERE %s = ?";
    try (PreparedStatement statement =
        connection.prepareStatement(query.formatted(column.table(), column.column()))) {
      statement.setString(1, identifier);
      try (ResultSet row = statement.executeQuery()) {
        row.next();
        return row.getLong(1);
      }
    }
  }
}
