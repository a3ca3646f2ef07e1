package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.content.SaveCommand;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "dead-letters",
    description = "List, save, redrive and discard dead letters.",
    subcommands = {
      DeadLettersCommand.Listing.class,
      SaveCommand.class,
      RedriveCommand.class,
      DeadLettersCommand.Stop.class,
      DiscardCommand.class
    },
    footer = {
      "  restantectl dead-letters list orders",
      "  restantectl dead-letters redrive orders --all"
    })
public final class DeadLettersCommand {
  @Command(
      name = "list",
      description = "List the dead letters of a queue or a group, or count those of the domain.",
      footer = {
        "  restantectl dead-letters list",
        "  restantectl dead-letters list orders --limit 20",
        "  restantectl dead-letters list topics/prices/groups/billing --json"
      })
  static final class Listing implements Action {
    private static final String FIELD = "deadLetters";

    @Parameters(
        arity = "0..1",
        paramLabel = "SOURCE",
        description = "A queue or topics/NAME/groups/NAME. Default: count all by reason.")
    String source;

    @Option(names = "--limit", paramLabel = "N", description = "The most items. Default: all.")
    int limit = Integer.MAX_VALUE;

    @Override
    public ExitCode run(Session session) {
      Session.requireRange("--limit", limit, 1, Integer.MAX_VALUE);
      if (source == null) {
        session.table(
            FIELD,
            "resource reason count FIRST=firstSentAt LAST=lastSentAt partial",
            counts(session));
        return ExitCode.OK;
      }
      Address address = Address.parse(session.domain(), source, Kind.QUEUE, Kind.GROUP);
      String identity = address.kind() == Kind.QUEUE ? "ID=messageId" : "position ID=eventId type";
      session.table(
          FIELD,
          identity
              + " attempts FIRST=firstSeen reason detail"
              + (address.kind() == Kind.QUEUE ? " pending" : ""),
          session.api().pages(() -> DeadLetterChoice.listOf(address), FIELD, limit));
      return ExitCode.OK;
    }

    private List<JsonObject> counts(Session session) {
      Address domain = Address.of(Kind.DOMAIN, session.domain());
      return Stream.of("queues/*", "topics/*")
          .map(
              of ->
                  session
                      .api()
                      .pages(() -> domain.get("/dead-letters").query("of", of), FIELD, limit))
          .flatMap(List::stream)
          .limit(limit)
          .toList();
    }
  }

  @Command(
      name = "stop",
      description = "Stop a redrive job. Redriven messages stay redriven.",
      footer = {
        "  restantectl list redrives orders",
        "  restantectl dead-letters stop orders JOB_ID"
      })
  static final class Stop implements Action {
    @Parameters(index = "0", paramLabel = "QUEUE", description = "The queue of the job.")
    String queue;

    @Parameters(index = "1", paramLabel = "JOB_ID", description = "The id of the job.")
    String job;

    @Override
    public ExitCode run(Session session) {
      return session.done(
          session.address(queue, Kind.QUEUE).delete("/dead-letters/redrive/{}", job),
          "Stopped the job " + job + ".");
    }
  }
}
