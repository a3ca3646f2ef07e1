package io.restante.ctl.command;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.SenderNames;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import java.util.List;
import java.util.Objects;

/** Says what became of an envelope. */
final class EnvelopeReport {
  private EnvelopeReport() {}

  /**
   * Returns the status. For people, it also has the name of the sender and an explanation.
   *
   * @param sender an id or a name, or null for the caller
   */
  static JsonObject of(Session session, Address mailbox, String messageId, String sender) {
    JsonObject status = status(session.api(), mailbox, messageId, sender);
    return session.json()
        ? status
        : SenderNames.add(session.api(), List.of(status))
            .get(0)
            .with("explanation", explanation(status));
  }

  private static JsonObject status(Api api, Address mailbox, String messageId, String sender) {
    String senderId = sender == null ? null : api.senderId(mailbox.domain(), sender);
    return api.find(
            mailbox
                .get("/envelopes/status")
                .query("messageId", messageId)
                .query("sender", senderId))
        .orElseThrow(
            () ->
                new Failure(
                    ExitCode.REFUSED,
                    List.of(
                        "NOT_FOUND: No envelope %s of %s is known in the %s."
                            .formatted(messageId, sender == null ? "yours" : sender, mailbox),
                        "It may have expired without a report, its tombstone may be pruned, or you may lack mailbox:inspect.",
                        "For an envelope of another sender, use --sender.")));
  }

  private static String explanation(JsonObject status) {
    if (!status.text("state").equals("FINALIZED")) {
      return null;
    }
    return switch (Objects.requireNonNullElse(status.text("outcome"), "")) {
      case "" ->
          status.flag("outcomeVisible")
              ? "Its time to live has passed. The outcome follows within seconds."
              : "The mailbox had no acknowledgements: OUTCOME at the submit, so no outcome shows.";
      case "REPLACED", "EXPIRED" -> "The receiver may have pulled it before.";
      default -> null;
    };
  }
}
