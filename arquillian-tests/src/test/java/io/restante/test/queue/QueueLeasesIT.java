package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.LeaseContract;
import io.restante.test.fixture.TestDomain;
import io.restante.test.queue.RestQueue.Given;
import java.util.List;
import java.util.Map;

class QueueLeasesIT extends LeaseContract<RestQueue, Given> {

  @Override
  protected RestQueue create() {
    return RestQueue.in(domain, Map.of());
  }

  @Override
  protected void send(RestQueue queue, String... ids) {
    queue.enqueueAll(List.of(ids));
  }

  @Override
  protected String limitField() {
    return "maxMessages";
  }

  @Override
  protected TestDomain.Grant consumeAll() {
    return domain.grant("queue:consume", "queues/*");
  }

  @Override
  protected long unfinished(RestQueue queue) {
    return queue.counter("storedMessages");
  }

  @Override
  protected String stateOfFirst(RestQueue queue) {
    return queue.state("m1");
  }

  @Override
  protected void requireFirstAcknowledged(RestQueue queue) {
    assertThat(queue.state("m1")).isEqualTo("ACKED");
  }

  @Override
  protected void requireConsistent(RestQueue queue) {
    QueueBooks.requireRight(queue);
  }
}
