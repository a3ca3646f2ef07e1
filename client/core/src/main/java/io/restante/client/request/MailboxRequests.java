package io.restante.client.request;

import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.mailbox.AcknowledgeResult;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.DiscardReceipt;
import io.restante.mailbox.DiscardStatus;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import io.restante.mailbox.SubmitReceipt;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * The requests for mailboxes. Each method whose name ends in {@code Async} does the same as its
 * blocking form.
 */
public final class MailboxRequests {
  static final String MAILBOX = "/domains/{}/mailboxes/{}";

  private final Transport transport;

  public MailboxRequests(Transport transport) {
    this.transport = transport;
  }

  /** Sends one envelope. If the mailbox has it already, the receipt says {@code duplicate}. */
  public SubmitReceipt submit(Submission envelope) {
    return transport.send(single(envelope), ItemJson::submitReceipt);
  }

  public CompletableFuture<SubmitReceipt> submitAsync(Submission envelope) {
    return transport.sendAsync(single(envelope), ItemJson::submitReceipt);
  }

  /** Sends up to 100 envelopes of one domain. Each is stored or refused by itself. */
  public List<ItemResult<SubmitReceipt>> submit(List<Submission> envelopes) {
    return transport.send(batch(envelopes), ItemResult.ofBatch(ItemJson::submitReceipt));
  }

  public CompletableFuture<List<ItemResult<SubmitReceipt>>> submitAsync(
      List<Submission> envelopes) {
    return transport.sendAsync(batch(envelopes), ItemResult.ofBatch(ItemJson::submitReceipt));
  }

  /**
   * Returns pending envelopes, and removes none. If there are none, waits for up to {@code wait},
   * which is at most 25 seconds.
   */
  public EnvelopePage pull(PullQuery query, Duration wait) {
    return transport.send(pullRequest(query, wait), answer -> page(answer, query));
  }

  public CompletableFuture<EnvelopePage> pullAsync(PullQuery query, Duration wait) {
    return transport.sendAsync(pullRequest(query, wait), answer -> page(answer, query));
  }

  /** Commits up to 100 envelopes. Returns a result for each. */
  public List<AcknowledgeResult> acknowledge(
      MailboxAddress mailbox, List<EnvelopeIdentity> identities) {
    return transport.send(acknowledgeRequest(mailbox, identities), MailboxRequests::acknowledged);
  }

  public CompletableFuture<List<AcknowledgeResult>> acknowledgeAsync(
      MailboxAddress mailbox, List<EnvelopeIdentity> identities) {
    return transport.sendAsync(
        acknowledgeRequest(mailbox, identities), MailboxRequests::acknowledged);
  }

  /** Discards an envelope for good. */
  public DiscardReceipt discard(
      MailboxAddress mailbox, EnvelopeIdentity identity, DiscardReason reason) {
    return transport.send(discardRequest(mailbox, identity, reason), MailboxRequests::discarded);
  }

  public CompletableFuture<DiscardReceipt> discardAsync(
      MailboxAddress mailbox, EnvelopeIdentity identity, DiscardReason reason) {
    return transport.sendAsync(
        discardRequest(mailbox, identity, reason), MailboxRequests::discarded);
  }

  private static Request single(Submission envelope) {
    return Request.post(
            MAILBOX + "/envelopes", envelope.mailbox().domain(), envelope.mailbox().mailbox())
        .body(ItemJson.content(envelope));
  }

  private static Request batch(List<Submission> envelopes) {
    String domain =
        ItemJson.domainOf(envelopes.stream().map(envelope -> envelope.mailbox().domain()));
    return Request.post("/domains/{}/envelopes", domain)
        .body(JsonObject.of("items", envelopes.stream().map(ItemJson::item).toList()));
  }

  private static Request pullRequest(PullQuery query, Duration wait) {
    return Request.get(MAILBOX + "/envelopes", query.mailbox().domain(), query.mailbox().mailbox())
        .query("after", query.after())
        .query("limit", query.limit())
        .query("sender", query.sender())
        .query("waitSeconds", wait.toSeconds())
        .waiting(wait);
  }

  private static EnvelopePage page(JsonObject answer, PullQuery query) {
    List<PendingEnvelope> envelopes = answer.objects("envelopes", ItemJson::envelope);
    long last =
        envelopes.isEmpty() ? query.after() : envelopes.get(envelopes.size() - 1).sequence();
    return new EnvelopePage(
        envelopes,
        Objects.requireNonNullElse(answer.number("nextAfterSequence"), last),
        answer.flag("hasMore"));
  }

  private static Request acknowledgeRequest(
      MailboxAddress mailbox, List<EnvelopeIdentity> identities) {
    return Request.post(MAILBOX + "/acknowledgements", mailbox.domain(), mailbox.mailbox())
        .body(JsonObject.of("items", identities.stream().map(MailboxRequests::json).toList()));
  }

  private static List<AcknowledgeResult> acknowledged(JsonObject answer) {
    return answer.objects("items", item -> item.constant("result", AcknowledgeResult.class));
  }

  private static Request discardRequest(
      MailboxAddress mailbox, EnvelopeIdentity identity, DiscardReason reason) {
    return Request.post(MAILBOX + "/discards", mailbox.domain(), mailbox.mailbox())
        .body(json(identity).with("reason", reason));
  }

  private static DiscardReceipt discarded(JsonObject json) {
    return new DiscardReceipt(
        json.constant("status", DiscardStatus.class), json.flag("acknowledgementQueued"));
  }

  private static JsonObject json(EnvelopeIdentity identity) {
    return JsonObject.of("sender", identity.sender()).with("messageId", identity.messageId());
  }
}
