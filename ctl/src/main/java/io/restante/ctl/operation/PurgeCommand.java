package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Confirmation;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "purge",
    description = "Remove the waiting messages of a queue, or the first events of a topic.",
    footer = {
      "  restantectl purge orders --yes",
      "  restantectl purge orders --before 1h --yes",
      "  restantectl purge topics/prices --through 1200 --yes"
    })
public final class PurgeCommand implements Action {
  @Parameters(
      arity = "1..2",
      paramLabel = "TARGET",
      description = "A queue or topics/NAME. Also: queue NAME, topic NAME.")
  List<String> target;

  @Option(
      names = "--before",
      paramLabel = "TIME",
      description = "For a queue: only those sent until then. Default: now.")
  String before;

  @Option(
      names = "--through",
      paramLabel = "NUMBER",
      description =
          "The last position of a topic, or sequence of a queue, to remove. Default: all.")
  Long through;

  @Option(
      names = "--force",
      description = "For a topic: also events that groups need. These groups stop until a seek.")
  boolean force;

  @Option(names = "--dry-run", description = "Only count.")
  boolean dryRun;

  @Mixin Confirmation confirmation;

  @Override
  public ExitCode run(Session session) {
    Address address = session.address(String.join("/", target), Kind.QUEUE, Kind.TOPIC);
    boolean isQueue = address.kind() == Kind.QUEUE;
    if (isQueue ? force : before != null) {
      throw Failure.invalid("--before is only for queues. --force is only for topics.");
    }
    Instant until = TimeArguments.past("--before", before);
    String effect = "The purge of " + address + " cannot be undone.";
    Supplier<SeenResource> read = () -> SeenResource.read(session.api(), address.get(""));
    if (dryRun) {
      long count = count(address, until, read.get(), session.api());
      session.result(
          JsonObject.of(isQueue ? "purged" : "events", count).with("dryRun", true),
          effect(address, count));
      return ExitCode.OK;
    }
    SeenResource seen =
        confirmation.look(
            effect,
            isQueue || through != null
                ? read
                : () -> new SeenResource(session.api().call(address.get(""))));
    long newest = seen.count(isQueue ? "lastSequence" : "lastPosition");
    if (!confirmation.hasStatement()) {
      return isQueue
          ? queue(address, seen, new Limits(until, through, null), session)
          : topic(address, through == null ? newest : through, session);
    }
    long count = confirmation.look(effect, () -> count(address, until, seen, session.api()));
    List<Long> stated =
        confirmation.require(
            effect(address, count) + " " + effect,
            Arrays.asList(seen.etag(), before, through, force),
            through == null ? newest : Math.min(through, newest),
            count);
    return isQueue
        ? queue(address, seen, new Limits(until, stated.get(0), stated.get(1)), session)
        : topic(address, stated.get(0), session);
  }

  /** The fields of the request for a queue. Each may be null. */
  private record Limits(Instant before, Long through, Long max) {}

  private String effect(Address address, long count) {
    return address.kind() == Kind.QUEUE
        ? "The purge would remove "
            + (through == null ? "" : "up to ")
            + Texts.count(count, "message")
            + "."
        : "The purge would remove "
            + Texts.count(count, "event")
            + (force ? "." : ", unless a group needs them.");
  }

  private long count(Address address, Instant until, SeenResource seen, Api api) {
    // The second read reports that the resource does not exist.
    JsonObject state = seen.etag() == null ? api.call(address.get("")) : seen.state();
    if (address.kind() == Kind.TOPIC) {
      long later = through == null ? 0 : Math.max(0, state.number("lastPosition") - through);
      return Math.max(0, state.number("storedEvents") - later);
    }
    if (until == null && state.has("readyMessages")) {
      return state.number("readyMessages") + state.number("scheduledMessages");
    }
    AtomicLong count = new AtomicLong();
    for (String waiting : List.of("READY", "SCHEDULED")) {
      api.each(
          () -> address.get("/messages").query("state", waiting),
          "messages",
          message ->
              count.addAndGet(
                  until != null && message.instant("enqueuedAt").isAfter(until) ? 0 : 1));
    }
    return count.get();
  }

  /** Each request has the time of the first one, so the purge spares all that is sent meanwhile. */
  private ExitCode queue(Address queue, SeenResource seen, Limits limits, Session session) {
    Instant until = limits.before();
    // The server takes a later time as its own now, whatever this machine's clock says.
    JsonObject body =
        JsonObject.of("before", until == null ? Instant.now().plus(Duration.ofDays(1)) : until);
    JsonObject answer;
    long purged = 0;
    do {
      body =
          body.with("through", limits.through())
              .with("max", limits.max() == null ? null : limits.max() - purged);
      answer = session.api().call(seen.guard(queue.post("/purge").body(body)));
      purged += answer.number("purged");
      body = JsonObject.of("before", answer.text("before"));
      session.terminal().progress("Purged " + purged + ".");
    } while (answer.flag("hasMore"));
    session.result(
        answer.with("purged", purged),
        "Purged %s of %s. Leased messages and dead letters stay."
            .formatted(Texts.count(purged, "message"), queue));
    if (answer.has("returned")) {
      session
          .terminal()
          .note(
              "It has left %s that may have returned after you looked. To count them, run it without --yes."
                  .formatted(Texts.count(answer.number("returned"), "message")));
      return ExitCode.PARTLY;
    }
    return ExitCode.OK;
  }

  private ExitCode topic(Address topic, long last, Session session) {
    JsonObject body = JsonObject.of("through", last).with(force ? "force" : "upToNeeded", true);
    JsonObject answer = JsonObject.EMPTY;
    long events = 0;
    for (boolean more = through != null || last > 0; more; more = answer.flag("hasMore")) {
      answer = session.api().call(topic.post("/purge").body(body));
      events += answer.number("events");
      session.terminal().progress("Purged " + events + ".");
    }
    JsonObject needed = answer.object("neededBy");
    session.result(
        JsonObject.of("events", events).with("neededBy", needed),
        "Purged %s of %s.%s"
            .formatted(
                Texts.count(events, "event"),
                topic,
                needed == null
                    ? ""
                    : " The group " + needed.text("group") + " needs the next one."));
    return needed == null ? ExitCode.OK : ExitCode.PARTLY;
  }
}
