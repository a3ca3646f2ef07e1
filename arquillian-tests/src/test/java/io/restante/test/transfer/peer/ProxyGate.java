package io.restante.test.transfer.peer;

import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import java.util.concurrent.CountDownLatch;

/** A gate in the network between two installations. */
final class ProxyGate implements Gate {
  private final CountDownLatch opened = new CountDownLatch(1);
  private volatile boolean reached;

  private ProxyGate() {}

  /** Holds the next request. The target gets it when the gate opens. */
  static Gate beforeRequest(FaultProxy proxy) {
    ProxyGate gate = new ProxyGate();
    proxy.next(
        request -> {
          gate.hold();
          Fault.NONE.apply(request);
        });
    return gate;
  }

  /** Holds the next answer. It is lost when the gate opens. */
  static Gate afterAnswer(FaultProxy proxy) {
    ProxyGate gate = new ProxyGate();
    proxy.next(
        request -> {
          request.send();
          gate.hold();
        });
    return gate;
  }

  private void hold() throws InterruptedException {
    reached = true;
    opened.await();
  }

  @Override
  public boolean isReached() {
    return reached;
  }

  @Override
  public void open() {
    opened.countDown();
  }
}
