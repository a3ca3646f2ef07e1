package io.restante.queue.message;

import io.restante.platform.keys.KeyedDigest;
import io.restante.queue.Subqueue;
import java.time.Instant;

/** The terms of plain messages, without a key, for tests. */
public final class PlainTerms {
  private PlainTerms() {}

  public static MessageTerms of(String id, int bytes) {
    return of(id, bytes, null, null);
  }

  static MessageTerms of(String id, int bytes, Instant notBefore, Instant expiresAt) {
    return new MessageTerms(
        id, KeyedDigest.NONE, bytes, null, notBefore, expiresAt, null, false, Subqueue.PLAIN, null);
  }
}
