package io.restante.ctl.content;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.terminal.Texts;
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
    session
        .api()
        .each(() -> withContent(address), "deadLetters", dead -> save(session, dead, lines));
  }

  private Request withContent(Address address) {
    Request list =
        address.get("/dead-letters").query("includeContent", true).query("reason", reason);
    return address.kind() == Kind.QUEUE ? list.query("includePending", true) : list;
  }

  /** The id of a lost event is empty. */
  private static String nameOf(JsonObject dead) {
    String id = dead.text(dead.has("eventId") ? "eventId" : "messageId");
    return id.isEmpty() ? "position " + dead.number("position") : id;
  }

  private void save(Session session, JsonObject dead, Consumer<String> lines) {
    if (dead.flag("redriven")) {
      return;
    }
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
