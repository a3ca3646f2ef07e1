package io.restante.ctl.command;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.restante.client.json.JsonObject;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Table;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "version",
    description = "Show the version and the commit of restantectl and of the server.",
    footer = {"  restantectl version", "  restantectl version --client --json"})
final class VersionCommand implements Action {
  @Option(names = "--client", description = "Do not ask the server.")
  boolean clientOnly;

  static String ownVersion() {
    return Objects.requireNonNullElse(
        VersionCommand.class.getPackage().getImplementationVersion(), "(unpacked)");
  }

  @Override
  public ExitCode run(Session session) {
    JsonObject own = JsonObject.of("version", ownVersion()).with("commit", ownCommit());
    JsonObject result = JsonObject.of("client", own);
    List<JsonObject> rows = new ArrayList<>(List.of(own.with("program", "restantectl")));
    if (!clientOnly) {
      JsonObject caller = session.api().whoami();
      JsonObject server =
          JsonObject.of("version", caller.text("version")).with("commit", caller.text("commit"));
      result = result.with("server", server);
      rows.add(server.with("program", "server"));
    }
    session.result(result, Table.of("program version commit", rows));
    return ExitCode.OK;
  }

  /** Returns the resource of the module {@code build-info}, or null if the build knew no commit. */
  private static String ownCommit() {
    try (InputStream resource =
        VersionCommand.class.getResourceAsStream("/META-INF/restante-commit")) {
      String commit = resource == null ? "" : new String(resource.readAllBytes(), US_ASCII);
      return commit.isEmpty() ? null : commit;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
