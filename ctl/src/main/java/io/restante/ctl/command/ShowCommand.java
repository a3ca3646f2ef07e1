package io.restante.ctl.command;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SenderNames;
import io.restante.ctl.content.Content;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Json;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "show",
    description = "Show one thing. For a message, also show why it waits.",
    footer = {
      "  restantectl show queue orders",
      "  restantectl show group prices/billing --json",
      "  restantectl show message orders order-17 --payload",
      "  restantectl show envelope driver-17 job-4711 --sender dispatch",
      "  restantectl show mailbox-forward reports",
      "  restantectl show event prices 1207 --payload",
      "  restantectl show record stock lamp --payload"
    })
final class ShowCommand implements Action {
  private static final List<Kind> KINDS =
      Stream.of(Kind.values()).filter(kind -> kind != Kind.DOMAIN).toList();

  @Parameters(
      index = "0",
      paramLabel = "KIND",
      completionCandidates = Kinds.class,
      description = "${COMPLETION-CANDIDATES}.")
  String kind;

  @Parameters(
      index = "1",
      paramLabel = "NAME",
      description =
          "For a group: TOPIC/GROUP. For a message, an envelope, an event or a record: its queue, mailbox, topic or collection.")
  String name;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "ID",
      description =
          "The id of a message or an envelope, the position of an event, or the key of a record.")
  String id;

  @Option(
      names = "--payload",
      description = "Also show the content of a message, event, record or schedule.")
  boolean payload;

  @Option(names = "--raw", description = "Print only the bytes of a message or an event.")
  boolean raw;

  @Option(
      names = "--sender",
      paramLabel = "SENDER",
      description = "For an envelope: an id, or for administrators a name. Default: you.")
  String sender;

  static final class Kinds extends CompletionCandidates {
    Kinds() {
      super(KINDS, "message", "envelope", "event", "record");
    }
  }

  @Override
  public ExitCode run(Session session) {
    String word = new Kinds().of(kind);
    if (Kind.named(word).isPresent() != (id == null)) {
      throw Failure.invalid(
          "Write: restantectl show " + word + (id == null ? " NAME ID" : " NAME"));
    }
    if (sender != null && !word.equals("envelope")) {
      throw Failure.invalid("Only show envelope takes --sender.");
    }
    if ((payload || raw) && word.equals("envelope")) {
      throw Failure.invalid(
          "show envelope shows no body, so it takes neither --payload nor --raw.");
    }
    Api api = session.api();
    if (raw) {
      session.terminal().printRaw(Content.bytes(api.call(contentOf(word, session))));
      return ExitCode.OK;
    }
    return session.show(
        switch (word) {
          case "message" -> message(session);
          case "envelope" ->
              EnvelopeReport.of(session, session.address(name, Kind.MAILBOX), id, sender);
          case "event" -> shown(api.call(session.address(name, Kind.TOPIC).get("/events/{}", id)));
          case "record" ->
              shown(api.call(session.address(name, Kind.COLLECTION).get("/records/{}", id)));
          default -> thing(api, Address.named(Kind.among(KINDS, word), session.domain(), name));
        });
  }

  private JsonObject message(Session session) {
    JsonObject report =
        MessageReport.of(session.api(), session.address(name, Kind.QUEUE), id, payload);
    return session.json()
        ? report
        : SenderNames.add(session.api(), List.of(report), "verifiedSender").getFirst();
  }

  private Request contentOf(String word, Session session) {
    return switch (session.json() ? "" : word) {
      case "message" -> session.address(name, Kind.QUEUE).get("/messages/{}/payload", id);
      case "event" -> session.address(name, Kind.TOPIC).get("/events/{}", id);
      default -> throw Failure.invalid("--raw needs a message or an event, and no --json.");
    };
  }

  private JsonObject thing(Api api, Address address) {
    JsonObject thing = api.call(api.resolve(address).get(""));
    return payload && address.kind() == Kind.SCHEDULE
        ? thing.with("send", api.call(address.get("/item")))
        : thing;
  }

  private JsonObject shown(JsonObject withContent) {
    return payload ? withContent : Json.without(withContent, "payload", "headers", "value");
  }
}
