package io.restante.test.saga;

import static io.restante.test.saga.RestSaga.steps;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import java.util.Map;
import org.junit.jupiter.api.Test;

@OnFaultServer
class SagaRestoreIT {

  @Test
  void revisionsFromBeforeARestoreAreRefused() {
    TestDomain domain = TestDomain.newDomain(FaultServer.running().admin(0));
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestSaga saga = RestSaga.named(domain, "order");
    saga.put(0, steps(queue, 1, 10)).expect(201);
    saga.put(1, steps(queue, 11, 20)).expect(200);

    domain.admin().post("/admin/restored", Map.of("skip", 100)).expect(200);

    Refusals.require(saga.end("complete", 2), 409, "REVISION_CONFLICT");
    saga.end("complete", 102).expect(200);
  }
}
