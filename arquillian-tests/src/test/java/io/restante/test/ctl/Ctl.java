package io.restante.test.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.ctl.Restantectl;
import io.restante.ctl.terminal.Terminal;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Runs restantectl in this process, with its own environment and captured streams. */
public record Ctl(Map<String, String> environment, Path directory, byte[] input) {
  private static final ObjectMapper JSON = new ObjectMapper();

  static Ctl at(URI server, String token, Path directory) {
    return in(directory).with("RESTANTE_URL", server.toString()).with("RESTANTE_TOKEN", token);
  }

  /** Returns the command line of the shared server's administrator, in one domain. */
  public static Ctl of(TestDomain domain, Path directory) {
    return at(TestServer.baseUri(), TestServer.adminToken(), directory)
        .with("RESTANTE_DOMAIN", domain.domain());
  }

  public static Ctl in(Path directory) {
    return new Ctl(Map.of(), directory, new byte[0]);
  }

  public Ctl with(String variable, String value) {
    Map<String, String> changed = new HashMap<>(environment);
    changed.put(variable, value);
    return new Ctl(changed, directory, input);
  }

  Ctl reading(String text) {
    return new Ctl(environment, directory, text.getBytes(UTF_8));
  }

  /** Runs a command whose arguments are separated by spaces. Further ones may have spaces. */
  public Result run(String command, String... more) {
    return run(new ByteArrayOutputStream(), command, more);
  }

  Result run(OutputStream out, String command, String... more) {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(new ByteArrayInputStream(input), out, err, environment, directory);
    String[] arguments =
        Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(more)).toArray(String[]::new);
    int exitCode = Restantectl.run(terminal, arguments);
    String printed = out instanceof ByteArrayOutputStream bytes ? bytes.toString(UTF_8) : "";
    return new Result(exitCode, printed, err.toString(UTF_8));
  }

  /** Runs a command that must succeed, and returns its output. */
  public String ok(String command, String... more) {
    return run(command, more).expect(0).out();
  }

  JsonNode json(String command, String... more) {
    return run(command + " --json", more).expect(0).json();
  }

  public record Result(int exitCode, String out, String err) {
    public Result expect(int wanted) {
      assertThat(exitCode).as("exit code of %s", this).isEqualTo(wanted);
      return this;
    }

    JsonNode json() {
      assertThat(out).hasLineCount(1);
      try {
        return JSON.readTree(out);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
