package io.restante.test.schema;

import io.restante.test.ctl.Ctl;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A database administrator, who gives the output of restantectl to Debian's {@code mariadb}. */
public record Dba(int port, String user, String password, Path directory) {
  /** The rights that the manual names for one server. */
  public static final String RIGHTS = "SELECT, INSERT, DELETE, CREATE, ALTER, DROP";

  /** Runs the SQL of a command on the database {@code restante}. Returns the client's output. */
  public String applies(String command, String... clientOptions) {
    return run(0, command, clientOptions);
  }

  /** Runs SQL that must fail. Returns the client's line with the error. */
  public String failsWith(String command) {
    String output = run(1, command);
    return output.substring(output.lastIndexOf("ERROR "));
  }

  private String run(int exitCode, String command, String... clientOptions) {
    try {
      Path sql = Files.createTempFile(directory, "schema", ".sql");
      Files.writeString(sql, Ctl.in(directory).ok(command));
      return Program.of("mariadb", "--no-defaults", "-h127.0.0.1", "-P" + port, "-u" + user)
          .arguments("-Drestante")
          .arguments(clientOptions)
          .variable("MYSQL_PWD", password)
          .input(sql)
          .limit(Duration.ofMinutes(3))
          .start()
          .awaitExit(exitCode);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
