package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The requests for the whole installation. All but the health checks are for administrators. */
public final class AdminRequests {
  private final Transport transport;

  public AdminRequests(Transport transport) {
    this.transport = transport;
  }

  /** Checks that the current node runs. Makes one attempt. */
  public JsonObject live() {
    return transport.withoutRetries().send(Request.get("/../health/live")).body();
  }

  /**
   * Returns the {@code status} and the {@code checks} of the current node, also if it is {@code
   * DOWN}. Makes one attempt.
   */
  public JsonObject ready() {
    return transport.withoutRetries().send(Request.get("/../health/ready").accepting(503)).body();
  }

  /** Creates a domain. If it exists, nothing changes. */
  public JsonObject putDomain(String domain) {
    return transport.send(Request.put("/domains/{}", domain).body(JsonObject.EMPTY)).body();
  }

  /** Returns all domains. */
  public List<JsonObject> domains() {
    return transport.send(Request.get("/domains"), answer -> answer.objects("domains"));
  }

  /**
   * Lists the audit, newest first. Parameters: {@code principal}, {@code action}, {@code domain},
   * {@code resource}, {@code outcome}, {@code from}, {@code to}, {@code messageId}.
   */
  public Listing<JsonObject> audit() {
    return Listing.of(transport, path("/admin/audit"), "records", Function.identity());
  }

  /**
   * Checks the counters of resources. Fields: {@code domain}, a pattern such as {@code
   * queuePattern}, {@code cursor}.
   */
  public JsonObject check(JsonObject selection) {
    return transport.send(Request.post("/admin/check").body(selection)).body();
  }

  /**
   * Repairs the counters of a resource. Fields: {@code domain}, and a name such as {@code queue}.
   */
  public JsonObject repair(JsonObject resource) {
    return transport.send(Request.post("/admin/check/repair").body(resource)).body();
  }

  /** Returns the nodes that have run within the last day, with their readiness. */
  public List<JsonObject> nodes() {
    return transport.send(Request.get("/admin/nodes"), answer -> answer.objects("nodes"));
  }

  /** Returns the AMQP {@code connections} of the {@code node} that answers. */
  public JsonObject amqpConnections() {
    return transport.send(Request.get("/admin/amqp/connections")).body();
  }

  /** Closes an AMQP connection, and releases its messages. Only its own node knows it. */
  public void closeAmqpConnection(String connectionId) {
    transport.send(Request.delete("/admin/amqp/connections/{}", connectionId));
  }

  /** Returns the message-driven {@code beans} of the {@code node} that answers. */
  public JsonObject beans() {
    return transport.send(Request.get("/admin/beans")).body();
  }

  /** Returns the queues in the Artemis of the {@code node} that answers, as {@code items}. */
  public JsonObject artemisQueues() {
    return transport.send(Request.get("/admin/artemis/queues")).body();
  }

  /**
   * Moves the next messages of a queue of Artemis. Continue while the result has a cursor. Fields:
   * {@code brokerId}, {@code queue}, {@code domain}, {@code to}, {@code dryRun}, {@code
   * skipFailed}, {@code cursor}.
   */
  public JsonObject moveFromArtemis(JsonObject move) {
    return transport.send(Request.post("/admin/artemis/moves").body(move)).body();
  }

  /** Returns the {@code commits} of applications that are in doubt. */
  public JsonObject commits() {
    return transport.send(Request.get("/admin/commits")).body();
  }

  /** Stores the sends and acknowledgements of a commit in doubt, whose rows are committed. */
  public void finishCommit(String id) {
    transport.send(Request.post("/admin/commits/{}/finish", id));
  }

  /** Drops the sends of a commit in doubt that is rolled back, and delivers its messages again. */
  public void abortCommit(String id) {
    transport.send(Request.post("/admin/commits/{}/abort", id));
  }

  /**
   * Does {@link #finishCommit}, unless the application's database has rolled back or does not
   * answer. Then it fails with {@code CONFLICT}.
   */
  public void probeAndFinishCommit(String id) {
    transport.send(Request.post("/admin/commits/{}/finish", id).query("probe", true));
  }

  /**
   * Does {@link #abortCommit}, unless the application's database has committed or does not answer.
   * Then it fails with {@code CONFLICT}.
   */
  public void probeAndAbortCommit(String id) {
    transport.send(Request.post("/admin/commits/{}/abort", id).query("probe", true));
  }

  /** Returns the encryption keys and the tables that use them. */
  public JsonObject encryption() {
    return transport.send(Request.get("/admin/encryption")).body();
  }

  /** Counts the events of the server's outbox by type and state. */
  public JsonObject outbox() {
    return transport.send(Request.get("/admin/outbox")).body();
  }

  /** Retries an event of the server's outbox that has failed too often. */
  public void retryOutboxEvent(long id) {
    transport.send(Request.post("/admin/outbox/{}/retry", id));
  }

  /** Prunes the tombstones of this age or older. Returns their number. */
  public long prune(Duration maxAge) {
    return transport.send(
        Request.post("/admin/prune").body(JsonObject.of("maxAgeSeconds", maxAge.toSeconds())),
        answer -> answer.number("pruned"));
  }

  /**
   * Returns the dispatch {@code state} of the installation, and the work that is {@code overdue}.
   */
  public JsonObject dispatch() {
    return transport.send(Request.get("/admin/dispatch")).body();
  }

  /** Pauses the installation: it refuses receives, and its background work waits. */
  public void pauseDispatch() {
    transport.send(Request.post("/admin/dispatch/pause"));
  }

  /** Ends a pause of the installation. After a restore, call {@link #restored} first. */
  public void resumeDispatch() {
    transport.send(Request.post("/admin/dispatch/resume"));
  }

  /**
   * Accepts the tokens of another identity provider.
   *
   * @param keepSubjects true if each {@code sub} still means the same caller. False removes the
   *     subjects of all principals
   */
  public void acceptIssuer(String issuer, boolean keepSubjects) {
    JsonObject body =
        JsonObject.of("issuer", issuer).with("subjects", keepSubjects ? "KEEP" : "CLEAR");
    transport.send(Request.put("/admin/issuer").body(body));
  }

  /** Completes an upgrade now. No earlier build of the server can start afterwards. */
  public void completeUpgrade() {
    transport.send(Request.post("/admin/upgrade/complete"));
  }

  /**
   * Prepares all resources for use after a restore or a failover. Fields: {@code skip}, {@code
   * resume}.
   */
  public JsonObject restored(JsonObject fields) {
    return transport.send(Request.post("/admin/restored").body(fields)).body();
  }

  /**
   * Previews a shorter lifetime for stored envelopes. The answer has an {@code id} and a {@code
   * confirmationToken}.
   */
  public JsonObject previewRetentionChange(String domain, String mailboxPattern, Duration ttl) {
    return transport
        .send(
            Request.post("/admin/retention-changes")
                .body(
                    JsonObject.of("domain", domain)
                        .with("mailboxPattern", mailboxPattern)
                        .with("ttlSeconds", ttl.toSeconds())))
        .body();
  }

  /** Applies a retention change after its preview. */
  public JsonObject applyRetentionChange(String id, String confirmationToken) {
    return transport
        .send(
            Request.post("/admin/retention-changes/{}/apply", id)
                .body(JsonObject.of("confirmationToken", confirmationToken)))
        .body();
  }

  /** Returns a retention change and its progress. */
  public Optional<JsonObject> findRetentionChange(String id) {
    return transport.find(Request.get("/admin/retention-changes/{}", id), Function.identity());
  }

  /** Lists the retention changes, newest first. */
  public Listing<JsonObject> retentionChanges() {
    return Listing.of(transport, path("/admin/retention-changes"), "changes", Function.identity());
  }

  /** Deletes a domain, which must be empty. */
  public void deleteDomain(String domain) {
    transport.send(Request.delete("/domains/{}", domain));
  }
}
