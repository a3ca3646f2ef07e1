package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "decision-table",
    description = "Print the SQL of the table for an application's database.",
    footer = "  restantectl decision-table postgresql")
public final class DecisionTableCommand implements Action {
  @Parameters(
      index = "0",
      paramLabel = "DATABASE",
      description = "mariadb, postgresql or h2. Not tested: mysql, oracle, sqlserver or db2.")
  Product product;

  /** The names are those of the command line and of the files. */
  enum Product {
    mariadb,
    mysql,
    postgresql,
    h2,
    oracle,
    sqlserver,
    db2
  }

  @Override
  public ExitCode run(Session session) {
    try (InputStream script =
        DecisionTableCommand.class.getResourceAsStream("/db/decision/" + product + ".sql")) {
      String sql = new String(script.readAllBytes(), StandardCharsets.UTF_8);
      session.result(JsonObject.of("sql", sql), sql.lines().toList());
      return ExitCode.OK;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
