package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Confirmation;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "discard",
    description =
        "Discard one envelope, or all of a sender. Needs admin. Without --yes, it only counts them.",
    footer = {
      "  restantectl mailbox discard bob 17 --yes",
      "  restantectl mailbox discard bob --sender newsletter --yes"
    })
final class MailboxDiscardCommand implements Action {
  @Parameters(index = "0", paramLabel = "MAILBOX", description = "The mailbox.")
  String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "SEQUENCE",
      description = "The sequence of one envelope.")
  String envelopeNumber;

  @Option(
      names = "--sender",
      paramLabel = "SENDER",
      description = "An id, or for administrators a name.")
  String sender;

  @Option(
      names = "--through",
      paramLabel = "SEQUENCE",
      description = "Later envelopes of the sender stay. Default: its newest one.")
  Long through;

  @Mixin Confirmation confirmation;

  @Override
  public ExitCode run(Session session) {
    if (sender == null
        ? !String.valueOf(envelopeNumber).matches("[0-9]{1,18}")
        : envelopeNumber != null) {
      throw Failure.invalid("Name either the sequence of an envelope, or a sender with --sender.");
    }
    if (through != null && sender == null) {
      throw Failure.invalid("--through needs --sender.");
    }
    Address mailbox = session.address(name, Kind.MAILBOX);
    SeenResource seen = SeenResource.ifVisible(session.api(), mailbox.get(""));
    Optional<JsonObject> selection =
        sender == null
            ? Optional.of(one(session.api(), mailbox, seen))
            : all(session.api(), mailbox, seen);
    long discarded = selection.map(found -> discard(session, mailbox, seen, found)).orElse(0L);
    session.result(
        JsonObject.of("discarded", discarded),
        "Discarded " + Texts.count(discarded, "envelope") + ".");
    return ExitCode.OK;
  }

  private JsonObject one(Api api, Address mailbox, SeenResource seen) {
    long sequence = Long.parseLong(envelopeNumber);
    Session.requireRange("SEQUENCE", sequence, 1, Long.MAX_VALUE);
    Request next =
        mailbox
            .get("/envelopes")
            .query("content", false)
            .query("after", sequence - 1)
            .query("limit", 1);
    JsonObject envelope =
        api.call(next).objects("envelopes").stream()
            .filter(found -> found.number("sequence") == sequence)
            .findFirst()
            .orElseThrow(
                () ->
                    new Failure(
                        ExitCode.REFUSED,
                        "No envelope with the sequence %d is pending. See: restantectl list envelopes %s"
                            .formatted(sequence, name)));
    confirmation.require(
        "This discards the envelope %s of the sender %s for good."
            .formatted(Texts.visible(envelope.text("messageId")), envelope.text("sender")),
        seen.etag());
    return JsonObject.of("sender", envelope.text("sender"))
        .with("afterSequence", sequence - 1)
        .with("throughSequence", sequence);
  }

  /** Returns nothing if the sender has no envelopes, so that a repetition succeeds. */
  private Optional<JsonObject> all(Api api, Address mailbox, SeenResource seen) {
    if (through != null) {
      confirmation.require(
          "This discards the envelopes of %s up to the sequence %d for good."
              .formatted(sender, through),
          seen.etag());
      return Optional.of(
          JsonObject.of("sender", api.senderId(mailbox.domain(), sender))
              .with("throughSequence", through));
    }
    List<JsonObject> found =
        api.call(mailbox.get("/senders").query("sender", api.senderId(mailbox.domain(), sender)))
            .objects("senders");
    if (found.isEmpty()) {
      return Optional.empty();
    }
    JsonObject sums = found.get(0);
    List<Long> stated =
        confirmation.require(
            "This discards %s of %s for good."
                .formatted(Texts.count(sums.number("pendingCount"), "envelope"), sender),
            seen.etag() + sums.text("sender"),
            sums.number("lastSequence"),
            sums.number("pendingCount"));
    return Optional.of(
        JsonObject.of("sender", sums.text("sender"))
            .with("throughSequence", stated.get(0))
            .with("max", confirmation.hasStatement() ? stated.get(1) : null));
  }

  private static long discard(
      Session session, Address mailbox, SeenResource seen, JsonObject selection) {
    long discarded = 0;
    JsonObject next = selection;
    while (true) {
      JsonObject batch =
          session.api().call(seen.guard(mailbox.post("/senders/discard").body(next)));
      discarded += batch.number("discarded");
      if (!batch.flag("hasMore")) {
        return discarded;
      }
      session.terminal().progress("Discarded " + discarded + " envelopes so far.");
      next =
          selection
              .with("afterSequence", batch.number("nextAfterSequence"))
              .with("max", selection.has("max") ? selection.number("max") - discarded : null);
    }
  }
}
