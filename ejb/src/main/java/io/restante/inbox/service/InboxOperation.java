package io.restante.inbox.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.error.NotFoundException;
import io.restante.inbox.DeadLetterPage;
import io.restante.inbox.DeadLetterQuery;
import io.restante.inbox.Inbox;
import io.restante.inbox.InboxDeadLetters;
import io.restante.inbox.InboxOpenMessages;
import io.restante.inbox.InboxPurge;
import io.restante.inbox.InboxPurgeReport;
import io.restante.inbox.InboxPurgeRequest;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.inbox.OpenMessagePage;
import io.restante.inbox.OpenMessageQuery;
import io.restante.platform.database.pool.ConnectionPools;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Lets operators manage the messages of a scope. They need the capability {@code inbox:operate} on
 * it. A scope is only a name that applications use, so every scope of an existing domain exists.
 * Changes are audited in the same transaction.
 */
@Stateless
public class InboxOperation {
  @Inject private InboxDeadLetters dead;
  @Inject private InboxOpenMessages open;
  @Inject private InboxPurge purge;
  @Inject private Inbox inbox;
  @Inject private InboxDomains domains;
  @Inject private FailureRedactor redactor;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public DeadLetterPage page(Caller caller, DeadLetterQuery query) {
    require(caller, query.scope());
    DeadLetterPage page = dead.page(query);
    return new DeadLetterPage(
        redactor.redact(caller, page.records()), page.position(), page.hasMore());
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public OpenMessagePage page(Caller caller, OpenMessageQuery query) {
    require(caller, query.scope());
    OpenMessagePage page = open.page(query);
    return new OpenMessagePage(
        redactor.redact(caller, page.records()), page.position(), page.hasMore());
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public InboxRecord get(Caller caller, InboxScope scope, MessageId id) {
    require(caller, scope);
    InboxRecord found = inbox.find(scope, id).orElseThrow(NotFoundException::new);
    return redactor.redact(caller, List.of(found)).get(0);
  }

  /** Opens dead messages again. Returns the ids of those that were dead. */
  public List<MessageId> retry(Caller caller, InboxScope scope, List<MessageId> ids) {
    require(caller, scope);
    ConnectionPools.keepOwn();
    List<MessageId> opened = dead.retry(scope, ids);
    record(caller, scope, "inbox.retry", "messages " + opened.size());
    return opened;
  }

  /** Deletes dead messages. Returns the ids of those that were dead. */
  public List<MessageId> purge(Caller caller, InboxScope scope, List<MessageId> ids) {
    require(caller, scope);
    ConnectionPools.keepOwn();
    List<MessageId> deleted = dead.purge(scope, ids);
    record(caller, scope, "inbox.purge-dead", "messages " + deleted.size());
    return deleted;
  }

  /**
   * Deletes one batch of each kind of old record, each in its own transaction. Does not audit this:
   * see {@link #recordPurge}.
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public InboxPurgeReport purge(Caller caller, InboxPurgeRequest request) {
    require(caller, request.scope());
    return purge.purge(request);
  }

  /** Audits a {@link #purge}, in the transaction that stores its answer. */
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public void recordPurge(Caller caller, InboxScope scope, InboxPurgeReport report) {
    record(
        caller,
        scope,
        "inbox.purge",
        "completed %d, abandoned %d, incomplete %d, dead %d"
            .formatted(report.completed(), report.abandoned(), report.incomplete(), report.dead()));
  }

  private void require(Caller caller, InboxScope scope) {
    access.require(caller, Capability.INBOX_OPERATE, scope);
    domains.require(scope.domain());
  }

  private void record(Caller caller, InboxScope scope, String action, String detail) {
    audit.record(AuditEntry.of(caller.principalId(), action).on(scope).withDetail(detail));
  }
}
