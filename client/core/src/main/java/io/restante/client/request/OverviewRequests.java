package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.time.Instant;
import java.util.function.Function;

/**
 * The requests that show a whole domain or the history of a resource, as the Restante console does.
 */
public final class OverviewRequests {
  private final Transport transport;

  public OverviewRequests(Transport transport) {
    this.transport = transport;
  }

  /** Returns the {@code totals} of a domain, and the resources that need {@code attention}. */
  public JsonObject get(String domain) {
    return transport.send(Request.get("/domains/{}/overview", domain)).body();
  }

  /**
   * Returns the {@code dependents} of a resource: the settings that fail if it is deleted.
   *
   * @param resource such as {@code queues/orders}
   */
  public JsonObject dependents(String domain, String resource) {
    return transport
        .send(Request.get("/domains/{}/dependents", domain).query("resource", resource))
        .body();
  }

  /**
   * Counts dead letters by resource and reason. Parameters: {@code of}, {@code reason}, {@code
   * since}.
   */
  public Listing<JsonObject> deadLetters(String domain) {
    return Listing.of(
        transport, path("/domains/{}/dead-letters", domain), "deadLetters", Function.identity());
  }

  /**
   * Returns the history of the queues of a domain, as sums.
   *
   * @param from at most 30 days ago; null for three hours ago
   * @param to null for now
   */
  public JsonObject samples(String domain, Instant from, Instant to) {
    return samples(path("/domains/{}", domain), from, to);
  }

  /** Returns the history of the mailboxes of a domain, as sums. The times may be null. */
  public JsonObject mailboxSamples(String domain, Instant from, Instant to) {
    Request request = Request.get("/domains/{}/samples", domain).query("of", "mailboxes/*");
    return transport.send(request.query("from", from).query("to", to)).body();
  }

  /** Returns the history of a queue. The times may be null. */
  public JsonObject samples(QueueAddress queue, Instant from, Instant to) {
    return samples(path(queue), from, to);
  }

  /** Returns the history of a mailbox. The times may be null. */
  public JsonObject samples(MailboxAddress mailbox, Instant from, Instant to) {
    return samples(path(mailbox), from, to);
  }

  /** Returns the history of a topic. The times may be null. */
  public JsonObject samples(TopicAddress topic, Instant from, Instant to) {
    return samples(path(topic), from, to);
  }

  /** Returns the history of a group. The times may be null. */
  public JsonObject samples(GroupAddress group, Instant from, Instant to) {
    return samples(path(group), from, to);
  }

  /** Returns how operators sign in to the Restante console. */
  public JsonObject signInSettings() {
    return transport.send(Request.get("/operator")).body();
  }

  /**
   * Exchanges an authorization code of the identity provider for its {@code accessToken}. Makes one
   * attempt, because a code is valid only once.
   */
  public JsonObject signIn(String code, String codeVerifier, String redirectUri) {
    JsonObject fields =
        JsonObject.of("code", code)
            .with("codeVerifier", codeVerifier)
            .with("redirectUri", redirectUri);
    return transport
        .withoutRetries()
        .send(Request.post("/operator/sign-in").body(fields).withoutKey())
        .body();
  }

  private JsonObject samples(ResourcePath resource, Instant from, Instant to) {
    return transport
        .send(resource.below("/samples").get().query("from", from).query("to", to))
        .body();
  }
}
