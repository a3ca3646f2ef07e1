package io.restante.access.audit;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.hibernate.annotations.Immutable;

/** A stored {@link AuditEntry} and its time. */
@Entity
@Immutable
@Table(name = "audit_record")
class AuditRecord {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  private Instant at;
  private String principal;
  private String action;
  private String domain;
  private String resource;
  private String outcome;

  @Column(name = "request_id")
  private String requestId;

  private String detail;

  @Column(name = "message_id")
  private String messageId;

  /** One in each line, or null. */
  @Column(columnDefinition = "mediumtext")
  private String changes;

  protected AuditRecord() {}

  AuditRecord(Instant at, AuditEntry entry) {
    this.at = at;
    this.principal = entry.principalId();
    this.action = entry.action();
    this.domain = entry.domain();
    this.resource = entry.resource();
    this.outcome = entry.outcome();
    this.requestId = entry.requestId();
    this.detail = entry.detail();
    this.messageId = entry.messageId();
    this.changes = entry.changes().isEmpty() ? null : String.join("\n", entry.changes());
  }

  long id() {
    return id;
  }

  /** Returns the values for {@link AuditTrail#recordAll}. */
  List<?> values() {
    return Arrays.asList(
        at, principal, action, domain, resource, outcome, requestId, detail, messageId, changes);
  }

  RecordedEntry view() {
    return new RecordedEntry(
        at,
        new AuditEntry(
            principal,
            action,
            domain,
            resource,
            outcome,
            requestId,
            detail,
            messageId,
            changes == null ? List.of() : changes.lines().toList()));
  }
}
