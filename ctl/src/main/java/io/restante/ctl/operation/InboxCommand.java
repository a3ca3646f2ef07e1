package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Texts;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "inbox",
    description = "List, retry and forget the dead messages of an inbox.",
    subcommands = {
      InboxCommand.Listing.class,
      InboxCommand.Retry.class,
      InboxCommand.Purge.class,
      InboxCommand.Prune.class
    },
    footer = {"  restantectl inbox list orders", "  restantectl inbox retry orders order-17"})
public final class InboxCommand {
  private static final String SCOPE = "/domains/{}/inbox/{}";

  private static ExitCode change(Session session, Request request, List<String> ids) {
    JsonObject answer = session.api().call(request.body(JsonObject.of("ids", ids)));
    int changed = answer.texts("ids").size();
    session.result(
        answer, "Done for %s of %s.".formatted(changed, Texts.count(ids.size(), "message")));
    return changed == Set.copyOf(ids).size() ? ExitCode.OK : ExitCode.PARTLY;
  }

  @Command(
      name = "list",
      description = "List the dead messages.",
      footer = "  restantectl inbox list orders")
  static final class Listing implements Action {
    @Parameters(index = "0", paramLabel = "SCOPE", description = "The scope of the inbox.")
    String scope;

    @Override
    public ExitCode run(Session session) {
      session.table(
          "messages",
          "ID=messageId type attempts DIED=deadAt ERROR=lastError",
          session
              .api()
              .pages(() -> Request.get(SCOPE + "/dead", session.domain(), scope), "messages"));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "retry",
      description = "Accept the next delivery of dead messages again.",
      footer = "  restantectl inbox retry orders order-17")
  static final class Retry implements Action {
    @Parameters(index = "0", paramLabel = "SCOPE", description = "The scope of the inbox.")
    String scope;

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "ID",
        description = "The ids of dead messages.")
    List<String> ids;

    @Override
    public ExitCode run(Session session) {
      return change(session, Request.post(SCOPE + "/dead/retry", session.domain(), scope), ids);
    }
  }

  @Command(
      name = "purge",
      description = "Forget dead messages. A later delivery counts as a new message.",
      footer = "  restantectl inbox purge orders order-17 --yes")
  static final class Purge implements Action {
    @Parameters(index = "0", paramLabel = "SCOPE", description = "The scope of the inbox.")
    String scope;

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "ID",
        description = "The ids of dead messages.")
    List<String> ids;

    @Option(names = "--yes", description = "Confirm it.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      Session.requireYes(yes, "The inbox forgets the failures of these messages.");
      return change(session, Request.post(SCOPE + "/dead/purge", session.domain(), scope), ids);
    }
  }

  @Command(
      name = "prune",
      description = "Delete one batch of old records.",
      footer = "  restantectl inbox prune orders --completed 7d --yes")
  static final class Prune implements Action {
    @Parameters(index = "0", paramLabel = "SCOPE", description = "The scope of the inbox.")
    String scope;

    @Option(
        names = "--completed",
        paramLabel = "AGE",
        converter = TimeArguments.Seconds.class,
        description = "Completed messages of this age.")
    Integer completed;

    @Option(
        names = "--incomplete",
        paramLabel = "AGE",
        converter = TimeArguments.Seconds.class,
        description = "Open messages whose last failure has this age.")
    Integer incomplete;

    @Option(
        names = "--dead",
        paramLabel = "AGE",
        converter = TimeArguments.Seconds.class,
        description = "Dead messages of this age.")
    Integer dead;

    @Option(names = "--yes", description = "Confirm it.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      Session.requireYes(yes, "The inbox no longer recognizes the messages of deleted records.");
      JsonObject ages =
          JsonObject.of("completedMaxAgeSeconds", completed)
              .with("incompleteMaxAgeSeconds", incomplete)
              .with("deadMaxAgeSeconds", dead);
      return session.show(
          session.api().call(Request.post(SCOPE + "/purge", session.domain(), scope).body(ages)));
    }
  }
}
