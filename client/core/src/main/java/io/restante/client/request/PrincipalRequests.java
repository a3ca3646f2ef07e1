package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The requests for principals, their grants and their tokens. All but {@link #whoami} are for
 * administrators.
 */
public final class PrincipalRequests {
  private final Transport transport;

  public PrincipalRequests(Transport transport) {
    this.transport = transport;
  }

  /** Returns the principal and the grants of the caller. */
  public JsonObject whoami() {
    return transport.send(Request.get("/whoami")).body();
  }

  /**
   * Creates a principal. Fields: {@code name}, {@code kind}, {@code subject}. The answer has its
   * {@code principalId}.
   */
  public JsonObject create(JsonObject fields) {
    return transport.send(Request.post("/principals").body(fields)).body();
  }

  /** Returns a principal, also a disabled one. */
  public Optional<JsonObject> find(String principalId) {
    return transport.find(principal(principalId).get(), Function.identity());
  }

  /**
   * Returns the principal with exactly this subject. That of an enrolled device has {@code device},
   * with its {@code domain} and {@code name}.
   */
  public Optional<JsonObject> findBySubject(String subject) {
    Request request =
        Request.get("/principals").query("subject", Objects.requireNonNull(subject, "subject"));
    return transport.send(request).body().objects("principals").stream().findFirst();
  }

  /** Returns all principals. */
  public List<JsonObject> list() {
    return transport.send(Request.get("/principals"), answer -> answer.objects("principals"));
  }

  /**
   * Lists the principals whose names have a prefix, by name. The prefix may be empty. The
   * parameters {@code domain} and {@code resource} select those with a grant on a resource.
   */
  public Listing<JsonObject> list(String prefix) {
    return Listing.of(transport, path("/principals"), "principals", Function.identity())
        .where("prefix", prefix)
        .pageSize(100);
  }

  /** Disables a principal for good. */
  public void disable(String principalId) {
    transport.send(principal(principalId).delete());
  }

  /**
   * Disables a principal, and starts its erasure on the server. Its name and subject are free when
   * {@link #find} returns nothing. An enrolled device also loses its mailbox.
   */
  public void erase(String principalId) {
    transport.send(principal(principalId).delete().query("erase", true));
  }

  /** Accepts the identity provider's tokens with this subject for a principal. */
  public JsonObject putSubject(String principalId, String subject) {
    return transport
        .send(principal(principalId).below("/subject").put(JsonObject.of("subject", subject)))
        .body();
  }

  /** Stops accepting the identity provider's tokens for a principal. */
  public void deleteSubject(String principalId) {
    transport.send(principal(principalId).below("/subject").delete());
  }

  /** Returns the {@code dependents} of a principal: the settings that fail if it is disabled. */
  public JsonObject dependents(String principalId) {
    return transport.send(principal(principalId).below("/dependents").get()).body();
  }

  /** Returns the {@code grants} and the {@code policyEpoch} of a principal. */
  public JsonObject grants(String principalId) {
    return transport.send(principal(principalId).below("/grants").get()).body();
  }

  /**
   * Replaces all grants, if the principal has this epoch. Fields of a grant: {@code domain}, {@code
   * capability}, {@code resource}.
   */
  public JsonObject putGrants(String principalId, long policyEpoch, List<JsonObject> grants) {
    return transport
        .send(
            principal(principalId)
                .below("/grants")
                .put(JsonObject.of("grants", grants))
                .ifRevision(policyEpoch))
        .body();
  }

  /**
   * Issues a token. Fields: {@code label}, {@code expiresAt}. Only this answer has the {@code
   * token}.
   */
  public JsonObject issueToken(String principalId, JsonObject fields) {
    return transport.send(principal(principalId).post("/tokens").body(fields)).body();
  }

  /** Returns the tokens of a principal, without their secrets. */
  public List<JsonObject> tokens(String principalId) {
    return transport.send(
        principal(principalId).below("/tokens").get(), answer -> answer.objects("tokens"));
  }

  /** Revokes a token. */
  public void revokeToken(String principalId, String tokenId) {
    transport.send(principal(principalId).below("/tokens/{}", tokenId).delete());
  }

  private static ResourcePath principal(String principalId) {
    return path("/principals/{}", principalId);
  }
}
