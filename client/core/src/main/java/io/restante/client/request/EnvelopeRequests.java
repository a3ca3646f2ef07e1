package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeOutcome;
import io.restante.mailbox.EnvelopeState;
import io.restante.mailbox.EnvelopeStatus;
import io.restante.mailbox.ListedEnvelope;
import io.restante.mailbox.MailboxAddress;
import java.time.Instant;
import java.util.Optional;

/**
 * The requests that show what became of envelopes. They read no bodies, and change nothing. {@link
 * MailboxRequests} submits and receives envelopes.
 */
public final class EnvelopeRequests {
  private final Transport transport;

  public EnvelopeRequests(Transport transport) {
    this.transport = transport;
  }

  /**
   * Returns what became of an envelope of the caller. Without {@code mailbox:inspect}, finds it
   * only if it was submitted while the mailbox had {@link
   * io.restante.mailbox.Acknowledgements#OUTCOME}.
   */
  public Optional<EnvelopeStatus> status(MailboxAddress mailbox, String messageId) {
    return status(mailbox, messageId, null);
  }

  /**
   * Returns what became of an envelope of any sender. Needs {@code mailbox:inspect}.
   *
   * @param sender the id of the principal that submitted the envelope; null for the caller
   */
  public Optional<EnvelopeStatus> status(MailboxAddress mailbox, String messageId, String sender) {
    return transport.find(
        path(mailbox)
            .below("/envelopes/status")
            .get()
            .query("messageId", messageId)
            .query("sender", sender),
        EnvelopeRequests::readStatus);
  }

  /**
   * Lists the pending envelopes of the mailboxes that the caller may inspect, by mailbox and
   * sequence. A page can be empty although more follow. Parameter: {@code prefix}.
   *
   * @param acceptedBefore selects the envelopes that were accepted before it; null selects all
   */
  public Listing<ListedEnvelope> listPending(String domain, Instant acceptedBefore) {
    return Listing.of(
            transport,
            path("/domains/{}/pending-envelopes", domain),
            "envelopes",
            EnvelopeRequests::readListed)
        .where("acceptedBefore", acceptedBefore);
  }

  private static EnvelopeStatus readStatus(JsonObject json) {
    return new EnvelopeStatus(
        json.text("sender"),
        json.text("messageId"),
        json.constant("state", EnvelopeState.class),
        json.instant("acceptedAt"),
        json.instant("expiresAt"),
        json.instant("finalizedAt"),
        json.flag("outcomeVisible"),
        json.constant("outcome", EnvelopeOutcome.class),
        json.constant("reason", DiscardReason.class));
  }

  private static ListedEnvelope readListed(JsonObject json) {
    return new ListedEnvelope(
        json.text("mailbox"),
        json.text("sender"),
        json.text("messageId"),
        json.number("sequence"),
        json.instant("acceptedAt"),
        json.instant("expiresAt"),
        json.instant("lastSeenAt"));
  }
}
