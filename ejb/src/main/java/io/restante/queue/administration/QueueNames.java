package io.restante.queue.administration;

import io.restante.engine.outbox.OutboxSubjectNames;
import io.restante.queue.service.DeadMessageReference;
import io.restante.queue.store.QueueStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Resolves the queue id of an outbox event to the domain and the name of the queue. */
@ApplicationScoped
class QueueNames implements OutboxSubjectNames {
  @Inject private QueueStore store;

  @Override
  public String subjectType() {
    return DeadMessageReference.KIND;
  }

  @Override
  public Name nameOf(long queueId) {
    return store.entries(List.of(queueId)).stream()
        .findFirst()
        .map(queue -> new Name(queue.address().domain(), queue.address().resource()))
        .orElse(Name.NONE);
  }
}
