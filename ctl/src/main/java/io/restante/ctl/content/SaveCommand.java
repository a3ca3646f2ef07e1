package io.restante.ctl.content;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.terminal.Texts;
import io.restante.error.ErrorCode;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "save",
    description = "Write dead letters with their payloads as JSON Lines. They stay where they are.",
    footer = {
      "  restantectl dead-letters save orders --output dead.jsonl",
      "  restantectl send orders --lines --file dead.jsonl --id-prefix again-"
    })
public final class SaveCommand implements Action {

  private static final List<String> KEPT =
      List.of(
          "messageId",
          "orderingKey",
          "priority",
          "fairnessKey",
          "enqueuedAt",
          "attempts",
          "reason",
          "detail");

  private static final List<String> WITHOUT_CONTENT =
      List.of("NOT_FOUND", "HISTORY_UNAVAILABLE", "STORAGE_DAMAGED");

  @Parameters(paramLabel = "SOURCE", description = "A queue or topics/NAME/groups/NAME.")
  String source;

  @Option(names = "--reason", paramLabel = "REASON", description = "Only those with this reason.")
  String reason;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Write a new file instead of the standard output.")
  String output = "-";

  private long saved;
  private long missing;

  /** The id or the position of the last dead letter that was saved or reported, or null. */
  private String last;

  /** Is null unless a second list is still at dead letters that the first one had. */
  private String resumeAfter;

  @Override
  public ExitCode run(Session session) {
    Address address = session.address(source, Kind.QUEUE, Kind.GROUP);
    Terminal terminal = session.terminal();
    if (output.equals("-")) {
      saveAll(session, address, terminal::print);
    } else if (Files.exists(terminal.path(output))) {
      throw Failure.invalid(output + " exists. Choose another name.");
    } else {
      terminal.writeFile(output, lines -> saveAll(session, address, lines));
    }
    terminal.note("Saved %s of the %s.".formatted(Texts.count(saved, "dead letter"), address));
    return missing == 0 ? ExitCode.OK : ExitCode.PARTLY;
  }

  private void saveAll(Session session, Address address, Consumer<String> lines) {
    try {
      session
          .api()
          .each(() -> withContent(address), "deadLetters", dead -> save(session, dead, lines));
    } catch (RestanteClientException refused) {
      if (refused.code() != ErrorCode.VALIDATION_FAILED) {
        throw refused;
      }
      saveRestOneByOne(session, address, lines);
    }
  }

  private Request withContent(Address address) {
    Request list =
        address.get("/dead-letters").query("includeContent", true).query("reason", reason);
    return address.kind() == Kind.QUEUE ? list.query("includePending", true) : list;
  }

  /**
   * Continues without {@code includeContent}, which a node of release 7 refuses. During an upgrade,
   * such a node may get any page. These lists have the same order, but other cursors.
   */
  private void saveRestOneByOne(Session session, Address address, Consumer<String> lines) {
    Api api = session.api();
    resumeAfter = last;
    Consumer<JsonObject> next =
        dead -> {
          if (resumeAfter != null) {
            resumeAfter = resumeAfter.equals(idOf(dead)) ? null : resumeAfter;
          } else if (isSelected(dead)) {
            save(session, addContent(api, address, dead), lines);
          }
        };
    if (address.kind() == Kind.GROUP) {
      api.each(() -> address.get("/dead-letters"), "deadLetters", next);
    } else {
      for (String state : List.of("DEAD_LETTERED", "PENDING_DEAD_LETTER")) {
        api.each(() -> address.get("/messages").query("state", state), "messages", next);
      }
    }
    if (resumeAfter != null) {
      throw new Failure(
          ExitCode.REFUSED, "The dead letters have changed during the command. Repeat it.");
    }
  }

  private static JsonObject addContent(Api api, Address address, JsonObject dead) {
    Request content =
        address.kind() == Kind.GROUP
            ? address.parent().get("/events/{}", dead.number("position"))
            : address.get("/messages/{}/payload", dead.text("messageId"));
    try {
      return dead.with("content", api.call(content));
    } catch (RestanteClientException refused) {
      if (!WITHOUT_CONTENT.contains(refused.codeName())) {
        throw refused;
      }
      return dead.with(
          "contentError",
          JsonObject.of("code", refused.codeName()).with("detail", refused.detail()));
    }
  }

  private boolean isSelected(JsonObject dead) {
    return !dead.flag("redriven") && (reason == null || reason.equals(dead.text("reason")));
  }

  private static String idOf(JsonObject dead) {
    return dead.json(dead.has("position") ? "position" : "messageId");
  }

  /** The id of a lost event is empty. */
  private static String nameOf(JsonObject dead) {
    String id = dead.text(dead.has("eventId") ? "eventId" : "messageId");
    return id.isEmpty() ? "position " + dead.number("position") : id;
  }

  private void save(Session session, JsonObject dead, Consumer<String> lines) {
    if (!isSelected(dead)) {
      return;
    }
    last = idOf(dead);
    JsonObject error = dead.object("contentError");
    if (error != null) {
      missing++;
      session
          .terminal()
          .note(
              "The content of %s is not saved. %s: %s"
                  .formatted(nameOf(dead), error.text("code"), error.text("detail")));
      return;
    }
    JsonObject line = dead.object("content");
    Content.requireComplete(line);
    // The list of a queue's dead letters has another name for the time of the send.
    JsonObject fields =
        dead.has("messageId") ? dead.withJson("enqueuedAt", dead.json("firstSeen")) : dead;
    for (String field : KEPT) {
      line = fields.has(field) ? line.withJson(field, fields.json(field)) : line;
    }
    lines.accept(line.toString());
    session.terminal().progress("Saved " + ++saved + ".");
  }
}
