package io.restante.ctl.command;

import io.restante.client.json.JsonObject;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Context;
import io.restante.ctl.session.Contexts;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "context",
    description = "Save connections under names, and choose one.",
    subcommands = {
      ContextCommand.Add.class,
      ContextCommand.Use.class,
      ContextCommand.Listing.class,
      ContextCommand.Delete.class
    },
    footer = {
      "  restantectl context add live --url https://mq.example.org:8443 --token-file live.token",
      "  restantectl --context live status",
      "  restantectl context use live"
    })
final class ContextCommand {
  @Command(
      name = "add",
      description =
          "Save or replace a context with --url, the token, --ca-file and --domain. Of a token file, it saves the path.",
      footer =
          "  restantectl context add live --url https://mq.example.org:8443 --token-file live.token -d shop")
  static final class Add implements Action {
    @Parameters(paramLabel = "NAME", description = "The name of the context.")
    String name;

    @Override
    public ExitCode run(Session session) {
      Context context = session.newContext();
      new Contexts(session.terminal()).put(name, context);
      session.result(
          context.withoutToken().with("name", name),
          "Saved the context " + name + ". To choose it: restantectl context use " + name);
      return ExitCode.OK;
    }
  }

  @Command(
      name = "use",
      description = "Choose the context for commands that get neither a URL nor RESTANTE_TOKEN.",
      footer = {"  restantectl context use live", "  restantectl context use --none"})
  static final class Use implements Action {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The name of the context.")
    String name;

    @Option(names = "--none", description = "Use the development server again.")
    boolean none;

    @Override
    public ExitCode run(Session session) {
      if (none == (name != null)) {
        throw Failure.invalid("Name a context, or add --none.");
      }
      Terminal terminal = session.terminal();
      new Contexts(terminal).use(name);
      Stream.of("RESTANTE_URL", "RESTANTE_TOKEN", "RESTANTE_CONTEXT")
          .filter(variable -> terminal.variable(variable).isPresent())
          .forEach(variable -> terminal.note(variable + " is set, and takes precedence."));
      session.result(
          JsonObject.of("current", name),
          none ? "No context is current." : "The current context is " + name + ".");
      return ExitCode.OK;
    }
  }

  @Command(
      name = "list",
      description = "List the contexts, without their tokens.",
      footer = "  restantectl context list")
  static final class Listing implements Action {
    @Override
    public ExitCode run(Session session) {
      Contexts contexts = new Contexts(session.terminal());
      List<JsonObject> rows = new ArrayList<>();
      contexts
          .all()
          .forEach(
              (name, context) ->
                  rows.add(
                      context
                          .withoutToken()
                          .with("name", name)
                          .with("current", contexts.current().equals(Optional.of(name)))));
      session.table("contexts", "name current url domain TOKEN-FILE=tokenFile", rows);
      return ExitCode.OK;
    }
  }

  @Command(
      name = "delete",
      description = "Forget a context. Its token stays valid.",
      footer = "  restantectl context delete live")
  static final class Delete implements Action {
    @Parameters(paramLabel = "NAME", description = "The name of the context.")
    String name;

    @Override
    public ExitCode run(Session session) {
      new Contexts(session.terminal()).remove(name);
      session.result(JsonObject.of("deleted", true), "Deleted the context " + name + ".");
      return ExitCode.OK;
    }
  }
}
