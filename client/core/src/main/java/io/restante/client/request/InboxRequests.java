package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The requests of operators for the transactional inbox of the server. */
public final class InboxRequests {
  private final Transport transport;

  public InboxRequests(Transport transport) {
    this.transport = transport;
  }

  /** Returns the record of a message. */
  public Optional<JsonObject> find(String domain, String scope, String messageId) {
    return transport.find(
        inbox(domain, scope).below("/messages/{}", messageId).get(), Function.identity());
  }

  /** Lists the open messages by id. Parameter: {@code before}. */
  public Listing<JsonObject> open(String domain, String scope) {
    return Listing.of(
        transport, inbox(domain, scope).below("/open"), "messages", Function.identity());
  }

  /** Lists the dead messages, oldest first. Parameters: {@code type}, {@code before}. */
  public Listing<JsonObject> dead(String domain, String scope) {
    return Listing.of(
        transport, inbox(domain, scope).below("/dead"), "messages", Function.identity());
  }

  /** Resets dead messages, as if they had never failed. Returns the ids of the changed ones. */
  public List<String> retryDead(String domain, String scope, List<String> ids) {
    return transport.send(
        inbox(domain, scope).post("/dead/retry").body(JsonObject.of("ids", ids)),
        answer -> answer.texts("ids"));
  }

  /** Deletes the records of dead messages. Returns the ids of the deleted ones. */
  public List<String> purgeDead(String domain, String scope, List<String> ids) {
    return transport.send(
        inbox(domain, scope).post("/dead/purge").body(JsonObject.of("ids", ids)),
        answer -> answer.texts("ids"));
  }

  /**
   * Deletes old records. Fields: {@code completedMaxAgeSeconds}, {@code incompleteMaxAgeSeconds},
   * {@code deadMaxAgeSeconds}, {@code limit}.
   */
  public JsonObject purge(String domain, String scope, JsonObject fields) {
    return transport.send(inbox(domain, scope).post("/purge").body(fields)).body();
  }

  private static ResourcePath inbox(String domain, String scope) {
    return path("/domains/{}/inbox/{}", domain, scope);
  }
}
