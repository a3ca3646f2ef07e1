package io.restante.test.client.session;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** The devices of one test, in a domain of their own. */
final class Devices implements AutoCloseable {
  private final TestDomain domain = TestDomain.newDomain();
  private final Map<String, Device> all = new ConcurrentHashMap<>();
  private final List<FaultProxy> proxies = new ArrayList<>();

  Device create() {
    return at(TestServer.baseUri());
  }

  /**
   * Creates a device behind a proxy, which applies the fault to each POST whose path has this end.
   */
  Device withFault(String pathEnd, Fault fault) throws IOException {
    FaultProxy proxy = FaultProxy.to(TestServer.baseUri());
    proxies.add(proxy);
    proxy.always(
        request -> {
          boolean selected =
              request.exchange().getRequestMethod().equals("POST")
                  && request.exchange().getRequestURI().getPath().endsWith(pathEnd);
          (selected ? fault : Fault.NONE).apply(request);
        });
    return at(proxy.uri());
  }

  /** Returns a fault that applies each of these once, and then none. */
  static Fault inTurn(Fault... faults) {
    Queue<Fault> next = new LinkedBlockingQueue<>(List.of(faults));
    return request -> Objects.requireNonNullElse(next.poll(), Fault.NONE).apply(request);
  }

  Device withId(String id) {
    return all.get(id);
  }

  private Device at(URI endpoint) {
    Device device = new Device(domain, endpoint);
    all.put(device.id(), device);
    return device;
  }

  @Override
  public void close() {
    all.values().forEach(Device::close);
    proxies.forEach(FaultProxy::close);
  }
}
