package io.restante.inbox.service;

import io.restante.inbox.InboxPurge;
import io.restante.inbox.InboxPurgeReport;
import io.restante.inbox.InboxPurgeRequest;
import io.restante.platform.database.StartupGateInterceptor;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.pool.CallersConnectionInterceptor;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import java.time.Duration;

/**
 * Implements {@link InboxPurge}. Each kind of record is deleted in its own transaction, which is
 * repeated if it fails because of another one.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
@Interceptors({StartupGateInterceptor.class, CallersConnectionInterceptor.class})
public class InboxPurgeBean implements InboxPurge {
  @Inject private InboxTransaction transactions;
  @Inject private InboxDomains domains;
  @Inject private TransactionRetry retry;

  @Override
  public InboxPurgeReport purge(InboxPurgeRequest request) {
    if (request.scope() != null) {
      domains.require(request.scope().domain());
    }
    return TransactionRetry.inSeveralCommits(
        () ->
            new InboxPurgeReport(
                sweep(InboxStore.PurgeCategory.COMPLETED, request, request.completed()),
                sweep(InboxStore.PurgeCategory.ABANDONED, request, request.completed()),
                sweep(InboxStore.PurgeCategory.INCOMPLETE, request, request.incomplete()),
                sweep(InboxStore.PurgeCategory.DEAD, request, request.dead())));
  }

  private int sweep(InboxStore.PurgeCategory sweep, InboxPurgeRequest request, Duration age) {
    return age == null
        ? 0
        : retry.call(() -> transactions.sweep(sweep, request.scope(), age, request.limit()));
  }
}
