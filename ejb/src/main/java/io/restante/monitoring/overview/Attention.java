package io.restante.monitoring.overview;

import java.time.Instant;

/** A resource that needs attention. The reason decides which other components are null. */
public record Attention(
    AttentionReason reason,
    String resource,
    Long count,
    Instant since,
    String code,
    String sender,
    String target,
    String quota) {
  public Attention(
      AttentionReason reason, String resource, Long count, Instant since, String code) {
    this(reason, resource, count, since, code, null, null, null);
  }

  public Attention withoutTarget() {
    return new Attention(reason, resource, count, since, code, sender, null, quota);
  }
}
