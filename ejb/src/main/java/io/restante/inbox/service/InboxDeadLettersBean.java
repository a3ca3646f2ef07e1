package io.restante.inbox.service;

import io.restante.error.ValidationFailedException;
import io.restante.inbox.DeadLetterPage;
import io.restante.inbox.DeadLetterQuery;
import io.restante.inbox.InboxDeadLetters;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.platform.database.StartupGateInterceptor;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.pool.CallersConnectionInterceptor;
import io.restante.platform.flush.FlushInterceptor;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import java.util.List;

/**
 * Implements {@link InboxDeadLetters}. Without a transaction of the caller, a call is repeated if
 * its transaction fails because of another one.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
@Interceptors({
  StartupGateInterceptor.class,
  FlushInterceptor.class,
  CallersConnectionInterceptor.class
})
public class InboxDeadLettersBean implements InboxDeadLetters {
  @Inject private DeadLetterService dead;
  @Inject private InboxDomains domains;
  @Inject private TransactionRetry retry;

  @Override
  @FlushInterceptor.Reads
  public DeadLetterPage page(DeadLetterQuery query) {
    domains.require(query.scope().domain());
    return retry.call(() -> dead.page(query));
  }

  @Override
  public List<MessageId> retry(InboxScope scope, List<MessageId> ids) {
    List<MessageId> wanted = require(scope, ids);
    return retry.call(() -> dead.retry(scope, wanted));
  }

  @Override
  public List<MessageId> purge(InboxScope scope, List<MessageId> ids) {
    List<MessageId> wanted = require(scope, ids);
    return retry.call(() -> dead.purge(scope, wanted));
  }

  private List<MessageId> require(InboxScope scope, List<MessageId> ids) {
    domains.require(scope.domain());
    if (ids == null || ids.size() > MAX_IDS) {
      throw new ValidationFailedException("ids", "must be at most " + MAX_IDS);
    }
    return List.copyOf(ids);
  }
}
