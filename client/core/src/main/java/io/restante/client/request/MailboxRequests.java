package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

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
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.MailboxState;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import io.restante.mailbox.SubmitReceipt;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The requests for mailboxes. Each method whose name ends in {@code Async} does the same as its
 * blocking form.
 */
public final class MailboxRequests {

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
    return envelopes.isEmpty()
        ? List.of()
        : transport.send(batch(envelopes, null), ItemResult.ofBatch(ItemJson::submitReceipt));
  }

  /** Sends a batch. If an item is refused, the later ones for its mailbox are refused too. */
  public List<ItemResult<SubmitReceipt>> submitInOrder(List<Submission> envelopes) {
    return envelopes.isEmpty()
        ? List.of()
        : transport.send(batch(envelopes, true), ItemResult.ofBatch(ItemJson::submitReceipt));
  }

  public CompletableFuture<List<ItemResult<SubmitReceipt>>> submitAsync(
      List<Submission> envelopes) {
    return envelopes.isEmpty()
        ? CompletableFuture.completedFuture(List.of())
        : transport.sendAsync(batch(envelopes, null), ItemResult.ofBatch(ItemJson::submitReceipt));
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

  /**
   * Returns true if an envelope has expired since it was pulled. Only the server decides this, so a
   * wrong clock drops nothing. Sends a request only if the time to live may have passed.
   */
  public boolean hasExpired(MailboxAddress mailbox, PendingEnvelope envelope) {
    if (envelope.expiresAt() == null || !transport.mayHavePassed(envelope.expiresAt())) {
      return false;
    }
    PullQuery again = new PullQuery(mailbox, envelope.sequence() - 1, 1, null);
    return pull(again, Duration.ZERO).envelopes().stream()
        .noneMatch(pending -> pending.identity().equals(envelope.identity()));
  }

  /** Commits up to 100 envelopes. Returns a result for each. */
  public List<AcknowledgeResult> acknowledge(
      MailboxAddress mailbox, List<EnvelopeIdentity> identities) {
    return transport.send(
        acknowledgeRequest(mailbox, "/acknowledgements", identities),
        MailboxRequests::acknowledged);
  }

  public CompletableFuture<List<AcknowledgeResult>> acknowledgeAsync(
      MailboxAddress mailbox, List<EnvelopeIdentity> identities) {
    return transport.sendAsync(
        acknowledgeRequest(mailbox, "/acknowledgements", identities),
        MailboxRequests::acknowledged);
  }

  /** Commits up to 100 envelopes, for which their senders get no acknowledgement envelopes. */
  public List<AcknowledgeResult> acknowledgeSilently(
      MailboxAddress mailbox, List<EnvelopeIdentity> identities) {
    return transport.send(
        acknowledgeRequest(mailbox, "/silent-acknowledgements", identities),
        MailboxRequests::acknowledged);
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

  /**
   * Receives and commits the oldest envelopes at once. If the caller then crashes, they are lost.
   */
  public List<PendingEnvelope> drain(MailboxAddress mailbox, int limit) {
    return transport.send(
        path(mailbox).post("/drain").query("limit", limit), MailboxRequests::drained);
  }

  public CompletableFuture<List<PendingEnvelope>> drainAsync(MailboxAddress mailbox, int limit) {
    return transport.sendAsync(
        path(mailbox).post("/drain").query("limit", limit), MailboxRequests::drained);
  }

  /** Counts the pending envelopes of a sender, or of all senders if it is null. */
  public long count(MailboxAddress mailbox, String sender) {
    return transport.send(
        path(mailbox).below("/envelopes/count").get().query("sender", sender),
        answer -> answer.number("count"));
  }

  /** Creates a mailbox with the default settings. If it exists, nothing changes. */
  public MailboxState put(MailboxAddress mailbox) {
    return put(mailbox, JsonObject.EMPTY);
  }

  /** Creates or changes a mailbox, with all its settings. */
  public MailboxState put(MailboxAddress mailbox, MailboxSettings settings) {
    return put(mailbox, SettingsJson.json(settings));
  }

  /** Creates or changes a mailbox. A setting that is absent keeps its value. */
  public MailboxState put(MailboxAddress mailbox, JsonObject settings) {
    return transport.send(path(mailbox).put(settings), StateJson::mailbox);
  }

  /** Returns the settings and counters of a mailbox. */
  public Optional<MailboxState> find(MailboxAddress mailbox) {
    return transport.find(path(mailbox).get(), StateJson::mailbox);
  }

  /**
   * Lists the mailboxes that the caller may read. Parameters: {@code prefix}, {@code state}, {@code
   * sort}.
   */
  public Listing<MailboxState> list(String domain) {
    return Listing.of(
        transport, path("/domains/{}/mailboxes", domain), "mailboxes", StateJson::mailbox);
  }

  /**
   * Lists the mailboxes whose receiver was last seen before a time. If no receiver was ever seen,
   * the creation counts. A page can be empty although more follow. Parameter: {@code prefix}.
   */
  public Listing<MailboxState> listStale(String domain, Instant seenBefore) {
    return Listing.of(
            transport, path("/domains/{}/stale-mailboxes", domain), "mailboxes", StateJson::mailbox)
        .where("seenBefore", seenBefore);
  }

  /** Deletes a mailbox. If it has envelopes, this needs {@code force}. */
  public void delete(MailboxAddress mailbox, boolean force) {
    transport.send(path(mailbox).delete().query("force", force));
  }

  /** Registers the webhook of a mailbox. Only this answer has its {@code secret}. */
  public JsonObject putWebhook(MailboxAddress mailbox, String url) {
    return putWebhook(mailbox, url, Duration.ZERO);
  }

  /**
   * Registers a webhook that is called only if an envelope is still pending after a delay.
   *
   * @param delay whole seconds, up to 300. With zero, the webhook is called at once
   */
  public JsonObject putWebhook(MailboxAddress mailbox, String url, Duration delay) {
    return putWebhook(mailbox, Webhook.of(url).withDelay(delay));
  }

  /** Registers the webhook of a mailbox with all its settings. */
  public JsonObject putWebhook(MailboxAddress mailbox, Webhook webhook) {
    return transport.send(path(mailbox).below("/webhook").put(webhook.toJson())).body();
  }

  /** Returns the webhook and the results of its last calls. */
  public Optional<JsonObject> findWebhook(MailboxAddress mailbox) {
    return transport.find(path(mailbox).below("/webhook").get(), Function.identity());
  }

  /** Removes the webhook of a mailbox. */
  public void deleteWebhook(MailboxAddress mailbox) {
    transport.send(path(mailbox).below("/webhook").delete());
  }

  /** Lists the forwards of the mailboxes of a domain. Parameter: {@code prefix}. */
  public Listing<JsonObject> forwards(String domain) {
    return Listing.of(
        transport, path("/domains/{}/mailbox-forwards", domain), "forwards", Function.identity());
  }

  /**
   * Forwards the envelopes of a mailbox to a queue of its domain. The forward runs as the caller.
   * Fields: {@code queue} and {@code deviceNames}.
   */
  public JsonObject putForward(MailboxAddress mailbox, JsonObject settings) {
    return transport.send(path(mailbox).below("/forward").put(settings)).body();
  }

  /** Returns the settings and the state of a forward. */
  public Optional<JsonObject> findForward(MailboxAddress mailbox) {
    return transport.find(path(mailbox).below("/forward").get(), Function.identity());
  }

  /** Stops forwarding the envelopes of a mailbox. Pending envelopes stay in the mailbox. */
  public void deleteForward(MailboxAddress mailbox) {
    transport.send(path(mailbox).below("/forward").delete());
  }

  /**
   * Registers the webhook for all mailboxes of a domain that have none of their own. Only this
   * answer has its {@code secret}.
   *
   * @param delay as in {@link #putWebhook(MailboxAddress, String, Duration)}
   */
  public JsonObject putDomainWebhook(String domain, String url, Duration delay) {
    return putDomainWebhook(domain, Webhook.of(url).withDelay(delay));
  }

  /** Registers the webhook of a domain with all its settings. */
  public JsonObject putDomainWebhook(String domain, Webhook webhook) {
    return transport.send(path("/domains/{}/webhook", domain).put(webhook.toJson())).body();
  }

  /** Returns the webhook of a domain and the results of its last calls. */
  public Optional<JsonObject> findDomainWebhook(String domain) {
    return transport.find(path("/domains/{}/webhook", domain).get(), Function.identity());
  }

  /** Removes the webhook of a domain. */
  public void deleteDomainWebhook(String domain) {
    transport.send(path("/domains/{}/webhook", domain).delete());
  }

  /**
   * Lists the pending envelopes without their bodies, with {@code bodyBytes} and {@code damaged}.
   */
  public Listing<JsonObject> inspect(MailboxAddress mailbox) {
    return Listing.of(
            transport, path(mailbox).below("/envelopes"), "envelopes", Function.identity())
        .where("content", false);
  }

  /**
   * Lists the senders of the pending envelopes, the largest first, with {@code pendingCount},
   * {@code pendingBytes} and {@code lastSequence}. Parameters: {@code sender}, {@code sort}.
   */
  public Listing<JsonObject> senders(MailboxAddress mailbox) {
    return Listing.of(transport, path(mailbox).below("/senders"), "senders", Function.identity());
  }

  /**
   * Discards up to 500 envelopes of a sender for good, as an administrator. The selection has
   * {@code sender} and {@code throughSequence}, and may have {@code afterSequence} and {@code
   * reason}. While the answer says {@code hasMore}, continue after its {@code nextAfterSequence}.
   */
  public JsonObject discardOfSender(MailboxAddress mailbox, JsonObject selection) {
    return transport.send(path(mailbox).post("/senders/discard").body(selection)).body();
  }

  /** Quarantines an envelope whose body cannot be decrypted. */
  public JsonObject quarantine(MailboxAddress mailbox, long sequence) {
    return transport
        .send(path(mailbox).below("/envelopes/{}", sequence).post("/quarantine"))
        .body();
  }

  /** Lists the quarantined envelopes, oldest first, without their bodies. */
  public Listing<JsonObject> quarantined(MailboxAddress mailbox) {
    return Listing.of(
        transport, path(mailbox).below("/quarantine"), "envelopes", Function.identity());
  }

  /** Returns a quarantined envelope to its mailbox. */
  public JsonObject releaseQuarantined(MailboxAddress mailbox, long sequence) {
    return transport.send(path(mailbox).below("/quarantine/{}", sequence).post("/release")).body();
  }

  /** Deletes a quarantined envelope. */
  public void deleteQuarantined(MailboxAddress mailbox, long sequence) {
    transport.send(path(mailbox).below("/quarantine/{}", sequence).delete());
  }

  /**
   * Calls a handler on this thread whenever the mailbox may have new envelopes, until the handler
   * returns false or the stream ends.
   */
  public void watch(MailboxAddress mailbox, BooleanSupplier handler) {
    transport.stream(path(mailbox).below("/events").get(), data -> handler.getAsBoolean());
  }

  /**
   * Passes the pending envelopes, and then each new one, to a handler on this thread, until the
   * handler returns false or the stream ends. An envelope can come again, also in the same call, so
   * recognize it by its sender and message id. Acknowledge each envelope after it is handled. If
   * the node cannot read the mailbox, this throws the exception of a pull.
   *
   * <p>If a proxy holds the stream back, the call uses long polls for five minutes instead.
   *
   * @param replace whether to end the principal's older streams of this mailbox on the same node
   */
  public MailStreamEnd stream(
      MailboxAddress mailbox, boolean replace, Predicate<PendingEnvelope> handler) {
    return new MailStream(transport, mailbox, handler).run(replace);
  }

  private static List<PendingEnvelope> drained(JsonObject answer) {
    return answer.objects("envelopes", ItemJson::envelope);
  }

  private static Request single(Submission envelope) {
    return path(envelope.mailbox()).post("/envelopes").body(ItemJson.content(envelope));
  }

  private static Request batch(List<Submission> envelopes, Boolean ordered) {
    String domain =
        ItemJson.domainOf(envelopes.stream().map(envelope -> envelope.mailbox().domain()));
    return Request.post("/domains/{}/envelopes", domain)
        .body(
            JsonObject.of("ordered", ordered)
                .with("items", envelopes.stream().map(ItemJson::item).toList()));
  }

  private static Request pullRequest(PullQuery query, Duration wait) {
    return path(query.mailbox())
        .below("/envelopes")
        .get()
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
        answer.flag("hasMore"),
        answer.flag("beyondEnd"));
  }

  private static Request acknowledgeRequest(
      MailboxAddress mailbox, String route, List<EnvelopeIdentity> identities) {
    return path(mailbox)
        .post(route)
        .body(JsonObject.of("items", identities.stream().map(MailboxRequests::json).toList()));
  }

  private static List<AcknowledgeResult> acknowledged(JsonObject answer) {
    return answer.objects("items", item -> item.constant("result", AcknowledgeResult.class));
  }

  private static Request discardRequest(
      MailboxAddress mailbox, EnvelopeIdentity identity, DiscardReason reason) {
    return path(mailbox).post("/discards").body(json(identity).with("reason", reason));
  }

  private static DiscardReceipt discarded(JsonObject json) {
    return new DiscardReceipt(
        json.constant("status", DiscardStatus.class), json.flag("acknowledgementQueued"));
  }

  private static JsonObject json(EnvelopeIdentity identity) {
    return JsonObject.of("sender", identity.sender()).with("messageId", identity.messageId());
  }
}
