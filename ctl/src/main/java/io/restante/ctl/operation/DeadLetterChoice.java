package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select dead letters. */
final class DeadLetterChoice {
  private static final int GROUP_BATCH = 1_000;

  @Parameters(paramLabel = "SOURCE", description = "A queue or topics/NAME/groups/NAME.")
  String source;

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "One message, or one position of a group.")
  String id;

  @Option(
      names = "--reason",
      paramLabel = "REASON",
      description = "All with this reason. '' selects those without one.")
  String reason;

  @Option(names = "--all", description = "All dead letters.")
  boolean all;

  @Option(names = "--dry-run", description = "Only count.")
  boolean dryRun;

  Address address(Session session) {
    if (Stream.of(id != null, reason != null, all).filter(chosen -> chosen).count() != 1) {
      throw Failure.invalid("Select the dead letters with one of --id, --reason and --all.");
    }
    return session.address(source, Kind.QUEUE, Kind.GROUP);
  }

  boolean hasReason(JsonObject dead) {
    return reason == null || reason.equals(Objects.requireNonNullElse(dead.text("reason"), ""));
  }

  /** Returns the request that lists all dead letters, also those beyond the limit of a queue. */
  static Request listOf(Address source) {
    Request list = source.get("/dead-letters");
    return source.kind() == Kind.QUEUE ? list.query("includePending", true) : list;
  }

  /** Returns the message of {@code --id}. */
  JsonObject message(Address queue, Api api) {
    return api.find(queue.get("/messages/{}", id))
        .orElseThrow(
            () ->
                new Failure(
                    ExitCode.REFUSED,
                    "NOT_FOUND: The %s has no message %s, or you cannot see it. See: restantectl dead-letters list %s"
                        .formatted(queue, id, source)));
  }

  /** Returns the message of {@code --id}, which must be a dead letter. */
  JsonObject one(Address queue, Api api) {
    JsonObject message = message(queue, api);
    if (!Set.of("DEAD_LETTERED", "PENDING_DEAD_LETTER").contains(message.text("state"))) {
      throw new Failure(
          ExitCode.REFUSED, id + " is no dead letter. It is " + message.text("state") + ".");
    }
    return message;
  }

  /**
   * Returns the selected dead letters of a group. A command selects first, so that an event that
   * fails again meanwhile is not changed twice.
   */
  List<JsonObject> ofGroup(Address group, Api api, int max) {
    List<JsonObject> selected =
        api.pages(() -> group.get("/dead-letters"), "deadLetters").stream()
            .filter(dead -> !dead.flag("redriven") && hasReason(dead))
            .filter(dead -> id == null || id.equals(dead.json("position")))
            .limit(max)
            .toList();
    if (id != null && selected.isEmpty()) {
      throw new Failure(
          ExitCode.REFUSED, "The group has no dead letter at the position " + id + ".");
    }
    return selected;
  }

  /**
   * Redrives or discards dead letters of a group, and returns their number. A later dead letter at
   * the same position stays.
   *
   * @param field the field of the answer with the number
   */
  long change(
      Address group, Session session, List<JsonObject> selected, String verb, String field) {
    List<Long> positions = selected.stream().map(dead -> dead.number("position")).toList();
    Instant lastSeen =
        selected.stream()
            .map(dead -> dead.instant("lastSeen"))
            .max(Comparator.naturalOrder())
            .orElse(null);
    long changed = dryRun ? positions.size() : 0;
    for (int first = 0; !dryRun && first < positions.size(); first += GROUP_BATCH) {
      List<Long> batch = positions.subList(first, Math.min(positions.size(), first + GROUP_BATCH));
      Request request =
          group
              .post("/dead-letters/" + verb)
              .body(JsonObject.of("positions", batch).with("lastSeenThrough", lastSeen));
      changed += session.api().call(request).number(field);
      session.terminal().progress("Done for " + changed + " of " + positions.size() + ".");
    }
    return changed;
  }
}
