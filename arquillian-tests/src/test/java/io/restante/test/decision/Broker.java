package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.queue.RestQueue;
import java.util.Map;
import org.jboss.dmr.ModelNode;

/** The broker of each {@link Ledger} on a server. Artemis joins its transactions with XA. */
public enum Broker {
  ARTEMIS,
  RESTANTE;

  /** Returns a server whose XA recovery runs within seconds, and not after two minutes. */
  public static OwnServer.Builder server() {
    return OwnServer.builder()
        .property("RecoveryEnvironmentBean.periodicRecoveryPeriod", "2")
        .property("RecoveryEnvironmentBean.recoveryBackoffPeriod", "1")
        .property("JTAEnvironmentBean.orphanSafetyInterval", "1000");
  }

  /** Returns the first node. Its ledgers use this broker until it is closed. */
  Host on(OwnServer own) {
    Host host = Host.of(own, 0);
    if (this == ARTEMIS) {
      Map.of("ledger.adapter", "activemq-ra", "ledger.factory", "java:/JmsXA")
          .forEach(
              (name, value) -> {
                ModelNode add = Management.operation("add", "system-property", name);
                add.get("value").set(value);
                host.add(add);
              });
    }
    return host;
  }

  /** Creates a queue that retries without a delay. Returns its name. */
  String queue(Host host) {
    if (this == RESTANTE) {
      return Ledger.queue(host, Map.of()).name();
    }
    String name = TestDomain.unique("q");
    ModelNode add = onQueue("add", name);
    add.get("entries").add("java:/" + name);
    host.add(add);
    return name;
  }

  /** Waits until a queue has no message, also none in flight. */
  void awaitEmpty(Host host, String queue) {
    if (this == RESTANTE) {
      Ledger.awaitEmpty(RestQueue.named(host.admin(), "main", queue));
      return;
    }
    ModelNode count = onQueue("read-attribute", queue);
    count.get("name").set("message-count");
    host.manage(server -> patiently().until(() -> server.execute(count).asLong() == 0));
  }

  private static ModelNode onQueue(String operation, String name) {
    return Management.onArtemis(operation, "jms-queue", name);
  }
}
