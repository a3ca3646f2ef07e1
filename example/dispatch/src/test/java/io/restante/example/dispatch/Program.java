package io.restante.example.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs another program with additional environment variables. */
record Program(Map<String, String> variables) {

  /** Returns the lines of the output. Fails the test unless the exit code is 0. */
  List<String> run(String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command);
    // The developer's own settings of restantectl must not lead to another server.
    builder.environment().keySet().removeIf(name -> name.startsWith("RESTANTE_"));
    builder.environment().putAll(variables);
    Path output = Files.createTempFile("dispatch", ".log");
    try {
      Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
      boolean succeeded = process.waitFor(5, TimeUnit.MINUTES) && process.exitValue() == 0;
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      assertThat(succeeded).as("%s", Files.readString(output)).isTrue();
      return Files.readAllLines(output);
    } finally {
      Files.delete(output);
    }
  }
}
