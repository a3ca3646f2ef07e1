package io.restante.ctl.command;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.content.Content;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Texts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "receive",
    description = "Print the next messages, one in each line, and then acknowledge them.",
    footer = {
      "  restantectl receive hello",
      "  restantectl receive orders --max 1000 --wait 20 --json > orders.jsonl",
      "  restantectl receive topics/prices/groups/billing --no-ack",
      "  restantectl receive photos --raw > photo.jpg",
      "  restantectl receive mailboxes/bob"
    })
final class ReceiveCommand implements Action {
  private static final int BATCH = 100;
  private static final int LONGEST_POLL = 25;

  @Parameters(
      paramLabel = "SOURCE",
      description = "A queue, topics/NAME/groups/NAME or mailboxes/NAME.")
  String name;

  @Option(
      names = {"-n", "--max"},
      paramLabel = "N",
      description = "The most messages. Default: 1.")
  int max = 1;

  @Option(
      names = "--wait",
      converter = TimeArguments.Seconds.class,
      paramLabel = "SECONDS",
      description = "How long to wait in total while there is no message. Default: 0.")
  int waitSeconds;

  @Option(names = "--no-ack", description = "Leave up to 100 messages where they are.")
  boolean keep;

  @Option(names = "--raw", description = "Print only the bytes of one payload.")
  boolean raw;

  @Override
  public ExitCode run(Session session) {
    Session.requireRange("--max", max, 1, keep ? BATCH : Integer.MAX_VALUE);
    Session.requireRange("--wait", waitSeconds, 0, Duration.ofDays(1).toSeconds());
    if (raw && (max > 1 || session.json())) {
      throw Failure.invalid("--raw prints one payload. It takes neither --max nor --json.");
    }
    Address address = Address.parse(session.domain(), name, Kind.QUEUE, Kind.GROUP, Kind.MAILBOX);
    Source source = Source.of(session.api(), address);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
    int received = 0;
    boolean more = true;
    while (more) {
      long left = Math.max(0, Math.round((deadline - System.nanoTime()) / 1e9));
      // An acknowledged message must be printed whole, so it must have its protected parts.
      List<JsonObject> items =
          source.take(Math.min(BATCH, max - received), (int) Math.min(left, LONGEST_POLL), !keep);
      deliver(items, source, session);
      received += items.size();
      more = items.isEmpty() ? left > 0 : !keep && received < max;
    }
    if (received == 0) {
      session.terminal().note("The " + address + " has nothing to receive.");
    }
    // An empty output could be taken for an empty payload.
    return raw && received == 0 ? ExitCode.PARTLY : ExitCode.OK;
  }

  private void deliver(List<JsonObject> items, Source source, Session session) {
    int printed = 0;
    try {
      for (JsonObject item : items) {
        if (raw) {
          session.terminal().printRaw(Content.bytes(item));
        } else {
          session.result(Json.without(item, "token"), source.body(item));
        }
        printed++;
      }
    } finally {
      int finished = keep ? 0 : printed;

      long failed = finished == 0 ? 0 : source.acknowledge(items.subList(0, finished));
      if (failed > 0) {
        session
            .terminal()
            .note(
                "The lease of %s ended before the acknowledgement. Expect a second delivery."
                    .formatted(Texts.count(failed, "printed message")));
      }
      if (finished < items.size()) {
        source.release(items.subList(finished, items.size()));
      }
    }
  }
}
