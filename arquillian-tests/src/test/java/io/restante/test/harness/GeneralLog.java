package io.restante.test.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** MariaDB's log of all statements. A test that starts it must {@link #stop} it. */
public final class GeneralLog {
  private final OwnServer server;
  private final Path file;

  private GeneralLog(OwnServer server, Path file) {
    this.server = server;
    this.file = file;
  }

  public static GeneralLog startInFile(OwnServer server, Path directory) throws SQLException {
    Path file = directory.resolve("general.log");
    server.administerDatabase(
        "SET GLOBAL general_log_file = '" + file + "', GLOBAL general_log = ON");
    return new GeneralLog(server, file);
  }

  /** Empties the table {@code mysql.general_log}, and logs there. */
  public static void startInTable(OwnServer server) throws SQLException {
    server.administerDatabase("TRUNCATE mysql.general_log");
    server.administerDatabase("SET GLOBAL log_output = 'TABLE', GLOBAL general_log = ON");
  }

  /** A statement that a connection has run. */
  public record Entry(long connection, String sql) {}

  /** Returns the statements that were logged in the table, in their order. */
  public static List<Entry> inTable(OwnServer server) throws SQLException {
    try (Connection database = server.openAsAdministrator(server.database());
        Statement statement = database.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT thread_id, argument FROM mysql.general_log WHERE command_type <> 'Prepare'"
                    + " AND argument NOT LIKE '%general_log%'")) {
      List<Entry> entries = new ArrayList<>();
      while (rows.next()) {
        entries.add(new Entry(rows.getLong(1), rows.getString(2)));
      }
      return entries;
    }
  }

  /** Also resets the name of the file, because MariaDB opens it even to log in the table. */
  public static void stop(OwnServer server) throws SQLException {
    server.administerDatabase(
        "SET GLOBAL general_log = OFF, GLOBAL log_output = 'FILE', GLOBAL general_log_file = DEFAULT");
  }

  /**
   * Renews the connections of the first node. The log lacks the parameters of statements that were
   * prepared before its start.
   */
  public GeneralLog withParameters() {
    try (Management management = server.management(0)) {
      for (String pool : List.of("RestanteDS", "RestanteOwnDS")) {
        management.execute(
            Management.operation(
                "flush-gracefully-connection-in-pool",
                "subsystem",
                "datasources",
                "data-source",
                pool));
      }
    }
    return this;
  }

  /** Returns one character for each byte, because parameters may be binary. */
  public String text() throws IOException {
    return Files.readString(file, ISO_8859_1);
  }
}
