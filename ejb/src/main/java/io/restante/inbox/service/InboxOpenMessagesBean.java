package io.restante.inbox.service;

import io.restante.inbox.InboxOpenMessages;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.OpenMessagePage;
import io.restante.inbox.OpenMessageQuery;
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

/** Implements {@link InboxOpenMessages} without locks. */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
@Interceptors({
  StartupGateInterceptor.class,
  FlushInterceptor.class,
  CallersConnectionInterceptor.class
})
public class InboxOpenMessagesBean implements InboxOpenMessages {
  @Inject private InboxOperatorStore store;
  @Inject private InboxFailureStore failures;
  @Inject private InboxDomains domains;
  @Inject private TransactionRetry retry;

  @Override
  @FlushInterceptor.Reads
  public OpenMessagePage page(OpenMessageQuery query) {
    domains.require(query.scope().domain());
    List<InboxRecord> found = retry.call(() -> failures.complete(store.open(query)));
    List<InboxRecord> page = found.subList(0, Math.min(query.limit(), found.size()));
    return new OpenMessagePage(
        page,
        page.isEmpty() ? query.after() : page.get(page.size() - 1).message().id(),
        found.size() > page.size());
  }
}
