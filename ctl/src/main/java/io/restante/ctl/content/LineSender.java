package io.restante.ctl.content;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Lines;
import io.restante.ctl.terminal.Texts;
import io.restante.identifier.Identifiers;
import io.restante.identifier.JmsNames;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sends lines in their order, and holds only one batch. It stops at the first line that is wrong or
 * refused. Each line has an id, so the same command can continue after a failure.
 */
public final class LineSender {

  /** The largest message as JSON. */
  private static final int LONGEST_LINE = 32 << 20;

  private static final int BATCH = 100;
  private static final int BATCH_CHARACTERS = 1 << 20;

  private final Session session;
  private final Address target;
  private final String run;
  private final String prefix;

  /** The items by the numbers of their lines. */
  private final Map<Long, JsonObject> batch = new LinkedHashMap<>();

  private long characters;
  private long sent;
  private long duplicates;
  private boolean hasMadeIds;

  /**
   * @param run with its number, this is the id of a line that has none
   * @param prefix the beginning of each id
   */
  public LineSender(Session session, Address target, String run, String prefix) {
    this.session = session;
    this.target = target;
    this.run = run;
    this.prefix = prefix;
  }

  /** Returns the end of the route for sends, below a resource or, for a batch, its domain. */
  public static String routeOf(Kind kind) {
    return switch (kind) {
      case QUEUE -> "/messages";
      case TOPIC -> "/events";
      default -> "/envelopes";
    };
  }

  public ExitCode send(String file, LineConverter items) {
    try (Lines lines = session.terminal().lines(file, LONGEST_LINE)) {
      sendAll(lines, items);
    } catch (RestanteClientException failure) {
      throw stopped(session.api().explain(failure));
    } catch (Failure failure) {
      throw stopped(failure);
    }
    session.result(JsonObject.of("sent", sent).with("duplicates", duplicates), summary());
    if (duplicates > 0) {
      session
          .terminal()
          .note(
              "The %s knows the ids of %s, and has stored no second copy. If you want one, add --id-prefix again-"
                  .formatted(target, Texts.count(duplicates, "line")));
    }
    return ExitCode.OK;
  }

  private void sendAll(Lines lines, LineConverter items) {
    for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
      if (line.get().isBlank()) {
        continue;
      }
      if (batch.size() == BATCH || characters + line.get().length() > BATCH_CHARACTERS) {
        flush(lines);
      }
      try {
        JsonObject item = items.itemOf(line.get(), given -> idOf(given, lines.number()));
        batch.put(lines.number(), item.with(target.kind().word(), target.name()));
      } catch (RuntimeException wrong) {
        throw Failure.invalid(
            lines.place(lines.number())
                + wrong.getMessage().replace("in line 1, column", "in column"));
      }
      characters += line.get().length();
    }
    flush(lines);
  }

  private String idOf(String given, long line) {
    hasMadeIds |= given == null;
    String id = prefix + (given == null ? run + "-" + line : given);
    return prefix.isEmpty() || id.length() <= Identifiers.MAX_LENGTH ? id : JmsNames.id(id);
  }

  private void flush(Lines lines) {
    if (batch.isEmpty()) {
      return;
    }
    Request request =
        target
            .parent()
            .post(routeOf(target.kind()))
            .body(JsonObject.of("items", List.copyOf(batch.values())).with("ordered", true));
    Iterator<Long> numbers = batch.keySet().iterator();
    for (JsonObject result : session.api().call(request.withoutKey()).objects("items")) {
      String place = lines.place(numbers.next());
      JsonObject problem = result.object("problem");
      if (problem != null) {
        throw new Failure(
            ExitCode.REFUSED,
            place
                + problem.text("code")
                + ": "
                + withoutPosition(problem.text("detail"))
                + advice(problem));
      }
      duplicates += result.flag("duplicate") ? 1 : 0;
      sent += result.flag("duplicate") ? 0 : 1;
    }
    batch.clear();
    characters = 0;
    session.terminal().progress(summary());
  }

  /** A saved dead letter still has its id in the source, usually from another sender. */
  private String advice(JsonObject problem) {
    if (!List.of("CONFLICT", "MESSAGE_ID_CONFLICT").contains(problem.text("code"))) {
      return "";
    }
    return " To send all lines as new messages, %s. To retry saved dead letters in place, see: restantectl dead-letters redrive --help"
        .formatted(prefix.isEmpty() ? "add \"--id-prefix again-\"" : "choose another --id-prefix");
  }

  /** The server names a position in the request, which is none in the file. */
  private static String withoutPosition(String detail) {
    return detail.replaceFirst(" [(]line \\d+, column \\d+[)]", "");
  }

  private Failure stopped(Failure cause) {
    if (sent + duplicates == 0 && cause.exitCode() != ExitCode.UNREACHABLE) {
      return new Failure(
          cause.exitCode(),
          Stream.concat(cause.lines().stream(), Stream.of("No line was sent.")).toList());
    }
    List<String> lines = new ArrayList<>(cause.lines());
    lines.add(
        summary()
            + " To continue without second copies, repeat the command"
            + (hasMadeIds ? " with --id " + run : "."));
    return new Failure(sent > 0 ? ExitCode.PARTLY : cause.exitCode(), lines);
  }

  private String summary() {
    return "Sent %s to %s.".formatted(Texts.count(sent, "line"), target);
  }
}
