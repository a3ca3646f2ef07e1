package io.restante.ctl.session;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Endpoint;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.Trust;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Table;
import io.restante.ctl.terminal.Terminal;
import io.restante.identifier.Identifiers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/** Gives a command its terminal, its server, and the form of its output. */
public final class Session implements AutoCloseable {
  private static final int LARGEST_CA_FILE = 4 << 20;

  private final Terminal terminal;
  private final Root options;
  private Api api;

  private Optional<Context> context = Optional.empty();
  private boolean knowsContext;

  public Session(Terminal terminal, Root options) {
    this.terminal = terminal;
    this.options = options;
  }

  public static void requireRange(String option, long value, long lowest, long highest) {
    if (value < lowest || value > highest) {
      throw Failure.invalid("%s must be %s to %s.".formatted(option, lowest, highest));
    }
  }

  public static void requireYes(boolean yes, String effect) {
    if (!yes) {
      throw Failure.invalid(effect + " To confirm, add --yes.");
    }
  }

  public ExitCode run(Action action) {
    try {
      return action.run(this);
    } catch (RestanteClientException failure) {
      throw api.explain(failure);
    }
  }

  public Terminal terminal() {
    return terminal;
  }

  public Api api() {
    if (api == null) {
      SSLContext trust =
          setting(options.caFile, "RESTANTE_CA_FILE", Context::caFile)
              .map(file -> Trust.of(terminal.read(file, LARGEST_CA_FILE)))
              .orElse(null);
      Endpoint endpoint =
          context()
              .map(this::endpoint)
              .orElseGet(() -> Endpoint.find(terminal, options.url, options.tokenFile));
      api = new Api(endpoint, trust, timeout(), terminal);
    }
    return api;
  }

  public Duration timeout() {
    requireRange("--timeout", options.timeout, 1, 3_600);
    return Duration.ofSeconds(options.timeout);
  }

  public String domain() {
    return namedDomain().orElse(Identifiers.MAIN_DOMAIN);
  }

  /** Returns the domain of the option, the context or the variable. */
  public Optional<String> namedDomain() {
    return chosenDomain()
        .or(
            () ->
                setting(null, "RESTANTE_DOMAIN", Context::domain)
                    .map(name -> Identifiers.require("RESTANTE_DOMAIN", name)));
  }

  /** Returns the connection that the options and variables describe, for a new context. */
  public Context newContext() {
    if (options.url == null && terminal.variable("RESTANTE_URL").isEmpty()) {
      throw Failure.invalid("Name the server with --url.");
    }
    Endpoint endpoint = Endpoint.find(terminal, options.url, options.tokenFile);
    // A pipe or the standard input cannot be read again.
    Optional<String> tokenFile =
        Optional.ofNullable(options.tokenFile)
            .filter(name -> Files.isRegularFile(terminal.path(name)));
    return new Context(
        endpoint.url(),
        tokenFile.isPresent() ? null : endpoint.token(),
        tokenFile.map(this::absolute).orElse(null),
        Optional.ofNullable(options.caFile)
            .or(() -> terminal.variable("RESTANTE_CA_FILE"))
            .map(this::absolute)
            .orElse(null),
        chosenDomain().or(() -> terminal.variable("RESTANTE_DOMAIN")).orElse(null));
  }

  private String absolute(String file) {
    return terminal.path(file).toAbsolutePath().normalize().toString();
  }

  private Optional<String> setting(
      String option, String variable, Function<Context, String> saved) {
    return Optional.ofNullable(option)
        .or(() -> context().map(saved))
        .or(() -> terminal.variable(variable));
  }

  /** The token of a context goes only to its URL, so another URL rules the context out. */
  private Optional<Context> context() {
    if (!knowsContext) {
      knowsContext = true;
      boolean hasUrl = options.url != null || terminal.variable("RESTANTE_URL").isPresent();
      Optional<String> named =
          Optional.ofNullable(options.context)
              .or(() -> terminal.variable("RESTANTE_CONTEXT").filter(name -> options.url == null));
      if (options.context == null ? named.isPresent() && hasUrl : options.url != null) {
        throw Failure.invalid("Name the server by a context or by a URL, but not by both.");
      }
      if (named.isPresent() || (!hasUrl && terminal.variable("RESTANTE_TOKEN").isEmpty())) {
        Contexts saved = new Contexts(terminal);
        context = named.or(saved::current).map(saved::require);
      }
    }
    return context;
  }

  private Endpoint endpoint(Context saved) {
    String file = options.tokenFile == null ? saved.tokenFile() : options.tokenFile;
    return Endpoint.of(
        saved.url(), file == null ? saved.token() : Endpoint.read(terminal, file), "the context");
  }

  /** Returns the option. A variable that was forgotten must not narrow an export or a check. */
  public Optional<String> chosenDomain() {
    return Optional.ofNullable(options.domain).map(name -> Identifiers.require("--domain", name));
  }

  public boolean json() {
    return options.json;
  }

  /** Prints a result: the object for scripts, or the lines for people. */
  public void result(JsonObject object, List<String> lines) {
    (json() ? List.of(object.toString()) : lines).forEach(terminal::print);
  }

  public void result(JsonObject object, String line) {
    result(object, List.of(line));
  }

  /** Prints an object for scripts, or a line for each of its fields. */
  public ExitCode show(JsonObject object) {
    result(object, Table.of(object));
    return ExitCode.OK;
  }

  /** Sends a write, and prints its answer for scripts, or a sentence for people. */
  public ExitCode done(Request request, String sentence) {
    result(api().call(request), sentence);
    return ExitCode.OK;
  }

  /** Returns the address of a resource in the domain. A plain name has the first of the kinds. */
  public Address address(String resource, Kind... kinds) {
    return Address.parse(domain(), resource, kinds);
  }

  /** Prints a list: an object with one array for scripts, or a table for people. */
  public void table(String field, String columns, List<JsonObject> items) {
    result(JsonObject.of(field, items), json() ? List.of() : Table.of(columns, items));
  }

  @Override
  public void close() {
    if (api != null) {
      api.close();
    }
  }
}
