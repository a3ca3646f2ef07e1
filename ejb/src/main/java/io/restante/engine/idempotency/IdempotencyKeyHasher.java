package io.restante.engine.idempotency;

import io.restante.access.Caller;
import io.restante.error.ValidationFailedException;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Derives the stored form of an Idempotency-Key. */
@ApplicationScoped
public class IdempotencyKeyHasher {
  private static final int MAX_LENGTH = 255;

  private KeyRing keys;

  /** For the container. */
  protected IdempotencyKeyHasher() {}

  @Inject
  public IdempotencyKeyHasher(KeyRing keys) {
    this.keys = keys;
  }

  /** The SHA-256 hashes of a request. */
  public interface Fingerprints {
    /** Returns the hash with the entries of maps in the order of their keys. */
    byte[] sorted();

    /** Returns the hash with the entries of maps as they were sent. Format 1 stored this one. */
    byte[] asSent();

    /**
     * Returns the hash that builds before migration 023 had in the place of {@link #sorted}. It is
     * only computed if a stored one differs from {@link #sorted}.
     */
    default byte[] beforeSubqueues() {
      return sorted();
    }
  }

  /**
   * Returns the stored form of a key.
   *
   * @param domain the domain of the route, or empty
   * @param route method and template, for instance {@code PUT /domains/{d}}
   * @param key 1 to 255 visible ASCII characters
   * @throws ValidationFailedException if the key is malformed
   */
  public IdempotencyKey derive(
      Caller caller, String domain, String route, String key, Fingerprints request) {
    if (key.isEmpty()
        || key.length() > MAX_LENGTH
        || key.chars().anyMatch(c -> c <= ' ' || c > '~')) {
      throw new ValidationFailedException(
          "Idempotency-Key", "must be 1 to " + MAX_LENGTH + " visible ASCII characters");
    }
    // No part can contain a line feed, so different requests have different inputs.
    String input = String.join("\n", domain, caller.principalId(), route, key);
    String scope = "request " + input + "\n";
    return new IdempotencyKey(
        keys.hashes(input.getBytes(StandardCharsets.UTF_8)),
        keys.digest(scope, request.sorted()),
        () -> keys.digest(scope, request.beforeSubqueues()),
        request::asSent,
        List.of(AnswerOwner.principal(caller.principalId())));
  }
}
