package io.restante.test.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.ctl.Ctl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A database administrator, who gives the output of restantectl to Debian's {@code mariadb}. */
public record Dba(int port, String user, String password, Path directory) {
  /** The rights that the manual names for one server. */
  public static final String RIGHTS = "SELECT, INSERT, DELETE, CREATE, ALTER";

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
    ProcessBuilder client =
        new ProcessBuilder(
            "mariadb", "--no-defaults", "-h127.0.0.1", "-P" + port, "-u" + user, "-Drestante");
    client.command().addAll(List.of(clientOptions));
    client.environment().put("MYSQL_PWD", password);
    try {
      Path sql = Files.createTempFile(directory, "schema", ".sql");
      Path log = Files.createTempFile(directory, "schema", ".log");
      Files.writeString(sql, Ctl.in(directory).ok(command));
      client.redirectInput(sql.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
      Process process = client.start();
      try {
        await().atMost(Duration.ofMinutes(3)).until(() -> !process.isAlive());
      } finally {
        process.destroyForcibly();
      }
      String output = Files.readString(log);
      assertThat(process.exitValue()).as("%s", output).isEqualTo(exitCode);
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
