package io.restante.access.service;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.MailboxAddress;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** A principal. Each change of the principal or its grants locks this row. */
@Entity
@Table(name = "principal")
class Principal {
  private static final int MAX_SUBJECT = 255;

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  @Column(name = "principal_id", updatable = false)
  private String principalId;

  @Column(updatable = false)
  private String name;

  @Enumerated(EnumType.STRING)
  @Column(updatable = false)
  private PrincipalKind kind;

  @Column(name = "policy_epoch")
  private long policyEpoch;

  @Column(name = "created_at", updatable = false)
  private Instant createdAt;

  @Column(name = "disabled_at")
  private Instant disabledAt;

  @Column(name = "erasing_since")
  private Instant erasingSince;

  /** The subject in the principal's tokens of the identity provider, or null. */
  private String subject;

  protected Principal() {}

  Principal(String principalId, String name, PrincipalKind kind, Instant createdAt) {
    this.principalId = principalId;
    this.name = name;
    this.kind = kind;
    this.policyEpoch = 1;
    this.createdAt = createdAt;
  }

  static void requireSubject(String subject) {
    if (subject == null
        || subject.isBlank()
        || subject.length() > MAX_SUBJECT
        || subject.chars().anyMatch(Character::isISOControl)) {
      throw new ValidationFailedException(
          "subject", "must be 1 to " + MAX_SUBJECT + " characters without control characters");
    }
  }

  Long id() {
    return id;
  }

  String principalId() {
    return principalId;
  }

  /**
   * Raises the policy epoch, and returns it.
   *
   * @throws RestanteException REVISION_CONFLICT if the current epoch is not the expected one
   */
  long changePolicy(long expectedEpoch) {
    requireNotErasing();
    if (policyEpoch != expectedEpoch) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          "The policy epoch in If-Match is outdated. Read the grants and their epoch again.");
    }
    return ++policyEpoch;
  }

  /** Raises the policy epoch, after Restante has removed grants. */
  void loseGrants() {
    policyEpoch++;
  }

  /** Disables the principal for good. Its tokens stop working. */
  void disable(Instant now) {
    if (disabledAt == null) {
      disabledAt = now;
      policyEpoch++;
    }
  }

  /** Sets the subject in the principal's tokens of the identity provider; null for none. */
  void setSubject(String newSubject) {
    requireNotErasing();
    subject = newSubject;
  }

  /** Disables the principal, and marks it for erasure. Returns false if it was marked before. */
  boolean beginErasure(Instant now) {
    if (erasingSince != null) {
      return false;
    }
    disable(now);
    erasingSince = now;
    return true;
  }

  /** Refuses a change whose stored answer the erasure could miss. */
  void requireNotErasing() {
    if (erasingSince != null) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The principal is being erased. Wait until it is gone, and create a new one.");
    }
  }

  boolean isDisabled() {
    return disabledAt != null;
  }

  PrincipalState state() {
    return state(null);
  }

  PrincipalState state(MailboxAddress device) {
    return new PrincipalState(
        principalId, name, kind, policyEpoch, createdAt, disabledAt, subject, erasingSince, device);
  }
}
