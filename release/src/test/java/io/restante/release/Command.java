package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A process whose output goes to a file. */
record Command(Process process, Path log) {

  private static final Duration LIMIT = Duration.ofMinutes(6);

  static Command start(List<String> command, Path directory) throws IOException {
    Path log = Files.createTempFile(directory, "command", ".log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    return new Command(builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
  }

  /** Starts a script of Bash with more variables. */
  static Command script(String script, Map<String, String> variables, Path directory)
      throws IOException {
    List<String> command = new ArrayList<>(List.of("env"));
    variables.forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(List.of("bash", "-ec", script));
    return start(command, directory);
  }

  String output() throws IOException {
    return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
  }

  /** Waits until the output has the text. Fails at once if the process ends without it. */
  void awaitOutput(String text) throws IOException {
    await().atMost(LIMIT).until(() -> output().contains(text) || !process.isAlive());
    assertThat(output()).contains(text);
  }

  /** Waits until the process has ended with the code. Returns its output. */
  String awaitExit(int code) throws IOException, InterruptedException {
    boolean ended = process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
    assertThat(ended).withFailMessage("The command has not ended:%n%s", output()).isTrue();
    assertThat(process.exitValue())
        .withFailMessage("Exit code %d instead of %d:%n%s", process.exitValue(), code, output())
        .isEqualTo(code);
    return output();
  }

  /** Sends SIGTERM to the program that a script has started with {@code exec}, and waits. */
  String terminate() throws IOException, InterruptedException {
    process.children().forEach(ProcessHandle::destroy);
    return awaitExit(143);
  }
}
