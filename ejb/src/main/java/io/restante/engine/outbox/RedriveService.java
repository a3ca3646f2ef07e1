package io.restante.engine.outbox;

import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Ids;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Redrives dead letters whose references an administrator moves in the broker. */
@Stateless
public class RedriveService {
  @Inject @Any private Instance<DeadLetterRedriver> redrivers;
  @Inject private Outbox outbox;
  @Inject private AuditTrail audit;

  /**
   * Redrives a dead letter, and audits this in the same transaction. This can be repeated.
   *
   * <p>The outcome in the audit is {@code STALE} if nothing was changed: the dead letter was
   * redriven or finished after the reference was written, or it has expired.
   *
   * @throws IllegalArgumentException if there are no dead letters of the kind in the reference
   */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void redrive(DeadLetterReference reference) {
    boolean redriven = redriverOf(reference.kind()).redrive(reference);
    audit.record(
        AuditEntry.of(null, "dead-letter.redrive")
            .in(reference.domain())
            .on(reference.resource())
            .about(Ids.isValid(reference.messageId()) ? reference.messageId() : null)
            .withOutcome(redriven ? AuditEntry.DONE : "STALE")
            .withDetail(
                "%s %d, generation %d"
                    .formatted(reference.kind(), reference.id(), reference.generation())));
    outbox.publishAfterCommit();
  }

  /**
   * Returns the references whose dead letters were redriven, cancelled or deleted. Locks nothing.
   */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public Set<DeadLetterReference> stale(Collection<DeadLetterReference> references) {
    Map<String, DeadLetterRedriver> byKind = new HashMap<>();
    return references.stream().filter(each -> isStale(each, byKind)).collect(Collectors.toSet());
  }

  private boolean isStale(DeadLetterReference reference, Map<String, DeadLetterRedriver> byKind) {
    try {
      return !byKind.computeIfAbsent(reference.kind(), this::redriverOf).isCurrent(reference);
    } catch (IllegalArgumentException | ValidationFailedException notOfRestante) {
      return false;
    }
  }

  private DeadLetterRedriver redriverOf(String kind) {
    return redrivers.stream()
        .filter(each -> each.handles(kind))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "There are no dead letters of the kind " + kind + "."));
  }
}
