package io.restante.access.audit;

import java.time.Instant;

/** An entry of the audit trail and its time. */
public record RecordedEntry(Instant at, AuditEntry entry) {}
