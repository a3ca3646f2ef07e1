package io.restante.ctl.command;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "push",
    description = "Push a queue or a group to an HTTP endpoint.",
    subcommands = {
      PushCommand.Set.class,
      PushCommand.Show.class,
      PushCommand.Retry.class,
      PushCommand.Delete.class
    },
    footer = {
      "  restantectl push set reports https://reports.example.org/run",
      "  restantectl list pushes"
    })
final class PushCommand {
  private static final String PUSH = "/push";
  private static final List<String> SETTINGS =
      List.of("url", "body", "timeoutSeconds", "concurrency");
  private static final int LARGEST_HEADERS = 64 << 10;

  /** A command for the push of one queue or group. */
  abstract static class OfSource implements Action {
    @Parameters(
        index = "0",
        paramLabel = "SOURCE",
        description = "A queue, or topics/NAME/groups/NAME.")
    String source;

    Address source(Session session) {
      return Address.parse(session.domain(), source, Kind.QUEUE, Kind.GROUP);
    }
  }

  @Command(
      name = "set",
      description = "Create or replace a push. Prints a new secret, which cannot be shown again.",
      footer = {
        "  (umask 077; restantectl push set reports https://reports.example.org/run > push.secret)",
        "  restantectl push set topics/prices/groups/shop https://shop.example.org/ --body payload"
      })
  static final class Set extends OfSource {
    @Parameters(index = "1", paramLabel = "URL", description = "The endpoint.")
    String endpoint;

    @Option(names = "--body", paramLabel = "FORM", description = "delivery (default) or payload.")
    String body;

    @Option(
        names = "--call-timeout",
        converter = TimeArguments.Seconds.class,
        paramLabel = "SECONDS",
        description = "The limit of a call. Default: 30.")
    Integer timeoutSeconds;

    @Option(
        names = "--concurrency",
        paramLabel = "N",
        description = "Calls at once on each node. Default: 8.")
    Integer concurrency;

    @Option(names = "--new-secret", description = "Change the secret. Both sign for a day.")
    boolean newSecret;

    @Option(
        names = "--headers",
        paramLabel = "FILE",
        description =
            "Lines such as Authorization: Bearer x, for each call. With -: the standard input. An empty file removes them.")
    String headers;

    @Override
    public ExitCode run(Session session) {
      Address address = source(session);
      JsonObject settings =
          JsonObject.of("url", endpoint)
              .with("body", body == null ? null : body.toUpperCase(Locale.ROOT))
              .with("timeoutSeconds", timeoutSeconds)
              .with("concurrency", concurrency)
              .with("newSecret", newSecret)
              .with("headers", headers == null ? null : read(session.terminal()));
      Optional<JsonObject> before = session.api().find(address.get(PUSH));
      JsonObject push =
          session
              .api()
              .call(new SeenResource(before.orElse(null)).guard(address.put(PUSH, settings)));
      session.terminal().note("Set the push of the " + address + ".");
      before.ifPresent(earlier -> noteChanges(earlier, push, settings, session.terminal()));
      session.result(push, Stream.ofNullable(push.text("secret")).toList());
      return ExitCode.OK;
    }

    private static void noteChanges(
        JsonObject before, JsonObject after, JsonObject given, Terminal terminal) {
      for (String field : SETTINGS) {
        if (!Objects.equals(before.json(field), after.json(field))) {
          // The path of a URL may be a secret.
          String values =
              field.equals("url") ? "changed" : before.json(field) + " -> " + after.json(field);
          terminal.note(
              "  "
                  + field
                  + ": "
                  + values
                  + (given.has(field)
                      ? ""
                      : ", the default. To keep other settings, use: restantectl set push"));
        }
      }
    }

    /** The values are secrets, so they are no arguments, and no error has them. */
    private Map<String, String> read(Terminal terminal) {
      Map<String, String> values = new LinkedHashMap<>();
      List<String> lines = terminal.read(headers, LARGEST_HEADERS).text().lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        String[] parts = lines.get(i).split(":", 2);
        if (!lines.get(i).isBlank()
            && (parts.length < 2 || values.put(parts[0].strip(), parts[1].strip()) != null)) {
          throw Failure.invalid(
              "Line %d of --headers must be NAME: VALUE, with a new name.".formatted(i + 1));
        }
      }
      return values;
    }
  }

  @Command(
      name = "show",
      description = "Show the settings and the state of a push.",
      footer = {
        "  restantectl push show reports",
        "  restantectl push show topics/prices/groups/shop --json"
      })
  static final class Show extends OfSource {
    @Override
    public ExitCode run(Session session) {
      return session.show(session.api().call(source(session).get(PUSH)));
    }
  }

  @Command(
      name = "retry",
      description =
          "End the back-off of a push. It keeps its settings, and runs as you from now on.",
      footer = {
        "  restantectl push retry reports",
        "  (umask 077; restantectl push retry reports --new-secret > push.secret)"
      })
  static final class Retry extends OfSource {
    @Option(names = "--new-secret", description = "Also change the secret, and print it.")
    boolean newSecret;

    @Override
    public ExitCode run(Session session) {
      Address address = source(session);
      JsonObject present = session.api().call(address.get(PUSH));
      JsonObject settings = JsonObject.of("newSecret", newSecret);
      for (String field : SETTINGS) {
        settings = present.has(field) ? settings.withJson(field, present.json(field)) : settings;
      }
      JsonObject push =
          session.api().call(new SeenResource(present).guard(address.put(PUSH, settings)));
      session
          .terminal()
          .note("The push of the " + address + " sends again. Its dead letters need a redrive.");
      session.result(push, Stream.ofNullable(push.text("secret")).toList());
      return ExitCode.OK;
    }
  }

  @Command(
      name = "delete",
      description = "Delete a push with its secret. The messages stay.",
      footer = {
        "  restantectl push delete reports --yes",
        "  restantectl push delete topics/prices/groups/shop --yes"
      })
  static final class Delete extends OfSource {
    @Option(names = "--yes", description = "Confirm the deletion.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      Address address = source(session);
      Session.requireYes(yes, "The secret of a deleted push cannot be used again.");
      session
          .api()
          .call(SeenResource.read(session.api(), address.get(PUSH)).guard(address.delete(PUSH)));
      session.result(JsonObject.of("deleted", true), "Deleted the push of the " + address + ".");
      return ExitCode.OK;
    }
  }
}
