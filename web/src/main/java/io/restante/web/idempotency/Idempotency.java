package io.restante.web.idempotency;

import io.restante.engine.idempotency.IdempotencyKey;
import io.restante.engine.idempotency.IdempotencyKeyHasher;
import io.restante.web.json.FormerFingerprint;
import io.restante.web.json.Json;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The idempotency keys of requests. */
@ApplicationScoped
public class Idempotency {
  @Inject private IdempotencyKeyHasher keys;

  /**
   * Returns the key under which the response of a request is stored, or nothing if the request has
   * no header Idempotency-Key.
   *
   * @param body the request body after it was read
   */
  public Optional<IdempotencyKey> key(RequestFacts request, Record body) {
    return request.idempotencyKey().map(key -> key(request, key, body));
  }

  /** Returns the key for a request that has its own id instead of an Idempotency-Key. */
  public IdempotencyKey key(RequestFacts request, String requestId, Record body) {
    return keys.derive(
        request.caller(),
        request.parameters().getOrDefault("domain", ""),
        request.route(),
        requestId,
        new Canonical(new TreeMap<>(request.parameters()), body));
  }

  private record Canonical(Map<String, String> parameters, Record body)
      implements IdempotencyKeyHasher.Fingerprints {
    @Override
    public byte[] sorted() {
      return Json.fingerprint(this);
    }

    @Override
    public byte[] asSent() {
      return Json.fingerprintAsSent(this);
    }

    @Override
    public byte[] beforeSubqueues() {
      return FormerFingerprint.of(this);
    }
  }
}
