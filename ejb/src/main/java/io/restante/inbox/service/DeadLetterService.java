package io.restante.inbox.service;

import io.restante.inbox.DeadLetterPage;
import io.restante.inbox.DeadLetterQuery;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;

/**
 * Lists, retries and deletes dead messages, in the transaction of the caller or in a new one. It
 * locks the rows of dead messages, lowest id first, and then changes them. After a crash, a call
 * has changed all of its messages or none.
 */
@Stateless
public class DeadLetterService {
  @Inject private InboxOperatorStore store;
  @Inject private InboxFailureStore failures;
  @Inject private Clock clock;

  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public DeadLetterPage page(DeadLetterQuery query) {
    List<InboxRecord> found = failures.complete(store.dead(query));
    List<InboxRecord> taken = found.subList(0, Math.min(query.limit(), found.size()));
    return new DeadLetterPage(
        taken,
        taken.isEmpty() ? query.after() : position(taken.get(taken.size() - 1)),
        found.size() > taken.size());
  }

  public List<MessageId> retry(InboxScope scope, List<MessageId> ids) {
    List<MessageId> dead = lock(scope, ids);
    store.reopen(scope, dead, clock.instant());
    return dead;
  }

  public List<MessageId> purge(InboxScope scope, List<MessageId> ids) {
    List<MessageId> dead = lock(scope, ids);
    store.delete(scope, dead);
    return dead;
  }

  private List<MessageId> lock(InboxScope scope, List<MessageId> ids) {
    return store.lockDead(
        scope, ids.stream().distinct().sorted(Comparator.comparing(MessageId::value)).toList());
  }

  private static DeadLetterQuery.Position position(InboxRecord last) {
    return new DeadLetterQuery.Position(last.deadAt(), last.message().id());
  }
}
