package io.restante.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Runs WildFly's {@code jboss-cli.sh} against a {@link DevServer}. */
record WildFlyCli(DevServer server) {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  /** This command writes into the unpacked zip, which all test runs of a user share. */
  private static final Pattern MODULE = Pattern.compile("(?m)^\\s*module\\s");

  /** Deploys an archive, or replaces the deployment with its file name. */
  void deploy(Path archive) {
    Path file = archive.toAbsolutePath();
    if (!Files.isRegularFile(file)) {
      throw new IllegalArgumentException(
          "There is no archive at %s. Maven builds it in the phase package, so run this test with Failsafe."
              .formatted(file));
    }
    run("deploy \"" + file + "\" --force", "WildFly has not deployed " + file.getFileName());
  }

  /** Runs commands until one fails, and returns their output. */
  String run(String commands) {
    if (MODULE.matcher(commands).find()) {
      throw new IllegalArgumentException(
          "The command module would change the server of all later tests. Deploy the jar instead.");
    }
    return run(commands, "A command of WildFly's CLI has failed");
  }

  private String run(String commands, String failure) {
    try {
      Path script = Files.createTempFile(server.data(), "cli-", ".cli");
      Path output = Files.createTempFile(server.data(), "cli-", ".log");
      Files.writeString(script, commands + "\n");
      Process cli = command(script).redirectOutput(output.toFile()).start();
      try {
        cli.getOutputStream().close();
        boolean ended = cli.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
        String text = new String(Files.readAllBytes(output), UTF_8).strip();
        if (!ended || cli.exitValue() != 0) {
          String late = ended ? "" : ". The CLI has not ended in " + LIMIT.toMinutes() + " minutes";
          throw new AssertionError("%s%s:%n%s".formatted(failure, late, text));
        }
        return text;
      } finally {
        cli.destroyForcibly();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("WildFly's CLI was interrupted.", e);
    }
  }

  private ProcessBuilder command(Path script) {
    ProcessBuilder command =
        new ProcessBuilder(
                "sh",
                Path.of(server.facts().text("wildflyHome"), "bin", "jboss-cli.sh").toString(),
                "--connect",
                "--controller=127.0.0.1:" + server.managementPort(),
                // After a reload, the CLI would wait only six seconds for the server.
                "--timeout=120000",
                "--file=" + script)
            .redirectErrorStream(true);
    // These variables may belong to another WildFly of the user.
    command.environment().keySet().removeIf(name -> name.startsWith("JBOSS_"));
    command
        .environment()
        .put("JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.environment().put("JAVA_OPTS", DevServer.SHORT_LIVED + " -Dfile.encoding=UTF-8");
    return command;
  }
}
