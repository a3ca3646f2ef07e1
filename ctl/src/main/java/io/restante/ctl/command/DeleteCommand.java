package io.restante.ctl.command;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Confirmation;
import io.restante.ctl.session.DependentWarnings;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import io.restante.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "delete",
    description = "Delete one thing. A principal is disabled for good, or erased.",
    footer = {
      "  restantectl delete queue hello --yes",
      "  restantectl delete topic prices --yes --force",
      "  restantectl delete principal ann --erase --yes",
      "  restantectl delete record stock lamp --yes",
      "  restantectl delete latest prices lamp --yes",
      "  restantectl delete connection CONNECTION_ID --yes"
    })
final class DeleteCommand implements Action {
  /** The kinds with content, and the field with the number of their newest item. */
  private static final Map<Kind, String> NEWEST =
      Map.of(
          Kind.QUEUE,
          "lastSequence",
          Kind.MAILBOX,
          "lastSequence",
          Kind.TOPIC,
          "lastPosition",
          Kind.COLLECTION,
          "lastRevision");

  private static final List<Kind> KINDS =
      Stream.of(Kind.values()).filter(kind -> kind != Kind.SAGA).toList();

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
          "For a group: TOPIC/GROUP. For a record or a latest event: its collection or topic.")
  String name;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "KEY",
      description = "The key of a record or a latest event.")
  String key;

  @Mixin Confirmation confirmation;

  @Option(
      names = "--force",
      description = "Also delete the content of a queue, mailbox, topic or collection.")
  boolean force;

  @Option(
      names = "--also-new",
      description = "With --force, or for a group: also delete what arrives meanwhile.")
  boolean alsoNew;

  @Option(
      names = "--through",
      paramLabel = "NUMBER",
      description = "With --force: the newest item that you have seen. Default: the newest now.")
  Long through;

  @Option(
      names = "--erase",
      description = "Also remove the name, subject, tokens and grants of a principal.")
  boolean erase;

  static final class Kinds extends CompletionCandidates {
    Kinds() {
      super(KINDS, "record", "latest", "connection");
    }
  }

  @Override
  public ExitCode run(Session session) {
    String word = new Kinds().of(kind);
    if (List.of("record", "latest").contains(word) == (key == null)) {
      throw Failure.invalid(
          "Write: restantectl delete " + word + (key == null ? " NAME KEY" : " NAME"));
    }
    boolean hasContent = NEWEST.keySet().stream().anyMatch(each -> each.word().equals(word));
    if (through != null && (!force || alsoNew || !hasContent)) {
      throw Failure.invalid(
          "--through needs --force and a queue, mailbox, topic or collection, and excludes --also-new.");
    }
    if (erase) {
      return erasure(session, word);
    }
    return switch (word) {
      case "record" -> record(session, session.address(name, Kind.COLLECTION));
      case "latest" ->
          part(
              session,
              session.address(name, Kind.TOPIC).delete("/latest/{}", key),
              "latest event of the key " + key);
      case "connection" ->
          part(
              session,
              Request.delete("/admin/amqp/connections/{}", name),
              "AMQP connection " + name);
      default -> thing(session, Address.named(Kind.among(KINDS, word), session.domain(), name));
    };
  }

  private ExitCode erasure(Session session, String word) {
    if (!word.equals("principal")) {
      throw Failure.invalid("Only a principal takes --erase. See also: restantectl device erase");
    }
    Address address = Address.named(Kind.PRINCIPAL, session.domain(), name);
    Address resolved =
        confirmPrincipal(
            session,
            address,
            "The erasure of " + address + " cannot be undone. An enrolled device loses its mail.");
    session.api().call(resolved.delete().query("erase", true));
    session.result(
        JsonObject.of("kind", word).with("name", name).with("deleted", true),
        "Disabled " + address + ". Its erasure continues on the server.");
    return ExitCode.OK;
  }

  /** Names the settings that run as a principal first. Returns its address with its id. */
  private Address confirmPrincipal(Session session, Address address, String effect) {
    Address resolved = confirmation.look(effect, () -> session.api().resolve(address));
    DependentWarnings.show(session, resolved);
    confirmation.require(effect, resolved);
    return resolved;
  }

  /** The list has the revision of a record, and needs no audited read of its value. */
  private ExitCode record(Session session, Address collection) {
    String effect = "The deletion of the record " + key + " cannot be undone.";
    Long revision = null;
    if (confirmation.hasStatement()) {
      Request list = collection.get("/records").query("prefix", key).query("limit", 1);
      revision =
          confirmation.look(effect, () -> session.api().call(list)).objects("records").stream()
              .filter(record -> record.text("key").equals(key))
              .map(record -> record.number("revision"))
              .findFirst()
              .orElse(0L);
    }
    confirmation.require(effect, revision);
    session.api().call(collection.delete("/records/{}", key).ifRevision(revision));
    session.result(JsonObject.of("deleted", true), "Deleted the record " + key + ".");
    return ExitCode.OK;
  }

  private ExitCode part(Session session, Request request, String what) {
    Session.requireYes(
        confirmation.isGiven(), "The deletion of the " + what + " cannot be undone.");
    session.api().call(request);
    session.result(JsonObject.of("deleted", true), "Deleted the " + what + ".");
    return ExitCode.OK;
  }

  private ExitCode thing(Session session, Address address) {
    String effect = "The deletion of " + address + " cannot be undone.";
    switch (address.kind()) {
      case PRINCIPAL -> session.api().call(confirmPrincipal(session, address, effect).delete());
      case DOMAIN -> {
        Session.requireYes(confirmation.isGiven(), effect);
        session.api().call(address.delete());
      }
      default -> resource(session, address, effect);
    }
    session.result(
        JsonObject.of("kind", address.kind().word())
            .with("name", address.path())
            .with("deleted", true),
        (address.kind() == Kind.PRINCIPAL ? "Disabled " : "Deleted ") + address + ".");
    return ExitCode.OK;
  }

  private void resource(Session session, Address address, String effect) {
    SeenResource seen =
        confirmation.look(effect, () -> SeenResource.read(session.api(), address.get("")));
    boolean hasDependents = NEWEST.containsKey(address.kind());
    if (hasDependents && !confirmation.isGiven()) {
      DependentWarnings.show(session, address);
    }
    if (address.kind() == Kind.MAILBOX) {
      warnOfDevice(session, address);
    }
    boolean takesContent = address.kind() == Kind.GROUP || (force && hasDependents);
    Request request =
        seen.guard(address.delete().query("force", (force && hasDependents) ? true : null));
    if (takesContent && seen.etag() != null) {
      String statement =
          "This deletes %s with %s%s for good."
              .formatted(
                  address,
                  content(address.kind(), seen),
                  alsoNew ? " and all that arrives meanwhile" : "");
      deleteWithContent(session.api(), confirmContent(request, address.kind(), seen, statement));
    } else {
      confirmation.require(effect, seen.etag());
      session.api().call(request);
    }
    if (hasDependents) {
      DependentWarnings.show(session, address);
    }
  }

  /** Returns the deletion with the limits that are confirmed. */
  private Request confirmContent(Request request, Kind kind, SeenResource seen, String statement) {
    if (alsoNew) {
      confirmation.require(statement, seen.etag());
      return request;
    }
    if (kind == Kind.GROUP) {
      List<Long> most =
          confirmation.require(statement, seen.etag(), lag(seen), seen.count("deadLetters"));
      return confirmation.hasStatement()
          ? request.query("maxLostEvents", most.get(0)).query("maxLostDeadLetters", most.get(1))
          : request;
    }
    List<Long> newest =
        confirmation.require(
            statement, seen.etag(), seen.count(NEWEST.get(kind)), seen.count("lastGroup"));
    return request
        .query("through", through == null ? newest.get(0) : through)
        .query("throughGroup", kind == Kind.TOPIC ? newest.get(1) : null);
  }

  private static String content(Kind kind, SeenResource seen) {
    return switch (kind) {
      case QUEUE -> Texts.count(seen.count("storedMessages"), "message");
      case MAILBOX ->
          Texts.count(seen.count("pendingCount") + seen.count("quarantinedCount"), "envelope");
      case TOPIC ->
          Texts.count(seen.count("storedEvents") + seen.count("latestEvents"), "event")
              + " and "
              + Texts.count(seen.count("groups"), "group");
      case GROUP ->
          "a lag of %s and %s"
              .formatted(
                  Texts.count(lag(seen), "event"),
                  Texts.count(seen.count("deadLetters"), "dead letter"));
      default -> Texts.count(seen.count("recordCount"), "record");
    };
  }

  private static long lag(SeenResource group) {
    return group.state().object("lag").number("events");
  }

  /** Only the list says whether a device owns a mailbox. */
  private static void warnOfDevice(Session session, Address mailbox) {
    Request list =
        mailbox.parent().get("/mailboxes").query("prefix", mailbox.name()).query("limit", 1);
    if (SeenResource.ifVisible(session.api(), list).state().objects("mailboxes").stream()
        .anyMatch(each -> each.text("mailbox").equals(mailbox.name()) && each.flag("enrolled"))) {
      session
          .terminal()
          .note(
              "Warning: This mailbox belongs to a device. Afterwards the device cannot receive or submit, and its"
                  + " name cannot be enrolled again. To remove both: restantectl device erase "
                  + mailbox.name());
    }
  }

  private static void deleteWithContent(Api api, Request deletion) {
    try {
      api.call(deletion);
    } catch (RestanteClientException refused) {
      if (refused.code() != ErrorCode.REVISION_CONFLICT) {
        throw refused;
      }
      throw new Failure(
          ExitCode.REFUSED,
          api.explain(refused).getMessage()
              + " To delete it although producers send, add --also-new.");
    }
  }
}
