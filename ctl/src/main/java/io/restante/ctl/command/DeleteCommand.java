package io.restante.ctl.command;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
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

  @Option(names = "--yes", description = "Confirm the deletion.")
  boolean yes;

  @Option(
      names = "--force",
      description = "Also delete the content of a queue, mailbox, topic or collection.")
  boolean force;

  @Option(names = "--also-new", description = "With --force: also delete what arrives meanwhile.")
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
      case "record" ->
          part(
              session,
              session.address(name, Kind.COLLECTION).delete("/records/{}", key),
              "record " + key);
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
    Session.requireYes(
        yes, "The erasure of " + address + " cannot be undone. An enrolled device loses its mail.");
    Address resolved = session.api().resolve(address);
    session.api().call(resolved.delete().query("erase", true));
    DependentWarnings.show(session, resolved);
    session.result(
        JsonObject.of("kind", word).with("name", name).with("deleted", true),
        "Disabled " + address + ". Its erasure continues on the server.");
    return ExitCode.OK;
  }

  private ExitCode part(Session session, Request request, String what) {
    Session.requireYes(yes, "The deletion of the " + what + " cannot be undone.");
    session.api().call(request);
    session.result(JsonObject.of("deleted", true), "Deleted the " + what + ".");
    return ExitCode.OK;
  }

  private ExitCode thing(Session session, Address address) {
    if (!yes && NEWEST.containsKey(address.kind())) {
      noteEffect(session, address);
    }
    Session.requireYes(yes, "The deletion of " + address + " cannot be undone.");
    Address resolved = session.api().resolve(address);
    delete(session.api(), resolved);
    if (address.kind() == Kind.PRINCIPAL || NEWEST.containsKey(address.kind())) {
      DependentWarnings.show(session, resolved);
    }
    session.result(
        JsonObject.of("kind", address.kind().word())
            .with("name", address.path())
            .with("deleted", true),
        (address.kind() == Kind.PRINCIPAL ? "Disabled " : "Deleted ") + address + ".");
    return ExitCode.OK;
  }

  /** A missing confirmation has the same exit code with and without a server. */
  private void noteEffect(Session session, Address address) {
    try {
      Long newest =
          force ? session.api().call(address.get("")).number(NEWEST.get(address.kind())) : null;
      if (newest != null) {
        session
            .terminal()
            .note("To delete nothing that arrives from now on, add --through " + newest + ".");
      }
      DependentWarnings.show(session, address);
    } catch (RestanteClientException | Failure unknown) {
      session.terminal().note("The effect is unknown. For the cause, use restantectl show.");
    }
  }

  private void delete(Api api, Address address) {
    Request request = address.delete();
    if (address.kind() == Kind.PRINCIPAL || address.kind() == Kind.DOMAIN) {
      api.call(request);
      return;
    }
    SeenResource seen = SeenResource.read(api, address.get(""));
    String newest = force ? NEWEST.get(address.kind()) : null;
    if (newest == null || alsoNew) {
      api.call(seen.guard(request.query("force", newest == null ? null : true)));
      return;
    }
    try {
      Request forced = request.query("force", true);
      api.call(
          through == null
              ? seen.guard(forced, newest)
              : seen.guard(forced).query("through", through));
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
