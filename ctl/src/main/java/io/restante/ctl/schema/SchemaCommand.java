package io.restante.ctl.schema;

import io.restante.client.json.JsonObject;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "schema",
    description = "Print the SQL that creates or upgrades Restante's tables.",
    footer = {
      "  restantectl schema | mariadb restante",
      "  restantectl schema --from 034 > upgrade.sql"
    })
public final class SchemaCommand implements Action {
  @Option(
      names = "--from",
      paramLabel = "N",
      description = "The last migration that the database has. Print only the later ones.")
  String from = "0";

  @Override
  public ExitCode run(Session session) {
    try {
      List<MigrationFile> all = MigrationFile.all();
      String sql = SchemaScript.of(all, applied(all.size()));
      session.result(JsonObject.of("sql", sql), sql.lines().toList());
      return ExitCode.OK;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int applied(int last) {
    String number = from.strip().replaceFirst("^[Vv]", "");
    if (!number.matches("[0-9]{1,9}") || Integer.parseInt(number) > last) {
      throw Failure.invalid(
          "--from must be the last migration that the database has, such as 034 for release 5."
              + (" This restantectl has the migrations up to " + last + "."));
    }
    return Integer.parseInt(number);
  }
}
