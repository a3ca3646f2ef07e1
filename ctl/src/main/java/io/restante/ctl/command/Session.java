package io.restante.ctl.command;

import io.restante.client.error.RestanteClientException;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Endpoint;
import io.restante.ctl.api.Trust;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Table;
import io.restante.ctl.terminal.Terminal;
import io.restante.identifier.Identifiers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Gives a command its terminal, its server, and the form of its output. */
final class Session implements AutoCloseable {
  private static final int LARGEST_CA_FILE = 4 << 20;

  private final Terminal terminal;
  private final Root options;
  private Api api;

  Session(Terminal terminal, Root options) {
    this.terminal = terminal;
    this.options = options;
  }

  static void requireRange(String option, long value, long lowest, long highest) {
    if (value < lowest || value > highest) {
      throw Failure.invalid("%s must be %s to %s.".formatted(option, lowest, highest));
    }
  }

  static void requireYes(boolean yes, String effect) {
    if (!yes) {
      throw Failure.invalid(effect + " To confirm, add --yes.");
    }
  }

  ExitCode run(Action action) {
    try {
      return action.run(this);
    } catch (RestanteClientException failure) {
      throw api.explain(failure);
    }
  }

  Terminal terminal() {
    return terminal;
  }

  Api api() {
    if (api == null) {
      SSLContext trust =
          Optional.ofNullable(options.caFile)
              .or(() -> terminal.variable("RESTANTE_CA_FILE"))
              .map(file -> Trust.of(terminal.read(file, LARGEST_CA_FILE)))
              .orElse(null);
      api =
          new Api(
              Endpoint.find(terminal, options.url, options.tokenFile), trust, timeout(), terminal);
    }
    return api;
  }

  Duration timeout() {
    requireRange("--timeout", options.timeout, 1, 3_600);
    return Duration.ofSeconds(options.timeout);
  }

  String domain() {
    return chosenDomain()
        .or(
            () ->
                terminal
                    .variable("RESTANTE_DOMAIN")
                    .map(d -> Identifiers.require("RESTANTE_DOMAIN", d)))
        .orElse(Identifiers.MAIN_DOMAIN);
  }

  /** Returns the option. A variable that was forgotten must not narrow an export or a check. */
  Optional<String> chosenDomain() {
    return Optional.ofNullable(options.domain).map(name -> Identifiers.require("--domain", name));
  }

  boolean json() {
    return options.json;
  }

  /** Prints a result: the object for scripts, or the lines for people. */
  void result(JsonObject object, List<String> lines) {
    (json() ? List.of(object.toString()) : lines).forEach(terminal::print);
  }

  void result(JsonObject object, String line) {
    result(object, List.of(line));
  }

  /** Prints a list: an object with one array for scripts, or a table for people. */
  void table(String field, String columns, List<JsonObject> items) {
    result(JsonObject.of(field, items), json() ? List.of() : Table.of(columns, items));
  }

  @Override
  public void close() {
    if (api != null) {
      api.close();
    }
  }
}
