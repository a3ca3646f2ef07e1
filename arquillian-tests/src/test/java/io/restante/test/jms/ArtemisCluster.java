package io.restante.test.jms;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Management;
import java.util.ArrayList;
import java.util.List;
import org.jboss.dmr.ModelNode;

/**
 * Two further brokers in the {@link FaultServer}, which form a cluster and both have one queue. The
 * local broker forwards nothing, so the messages for its peer stay until the peer is down.
 */
final class ArtemisCluster implements AutoCloseable {
  private static final String HOLD_MESSAGES =
      """
      RULE the messages for a peer wait
      CLASS org.apache.activemq.artemis.core.server.cluster.impl.ClusterConnectionImpl
      METHOD createNewRecord
      AT ENTRY
      IF TRUE
      DO $5.pause()
      ENDRULE
      """;
  private static final int LOCAL_ID = 101;
  private static final int PEER_ID = 102;

  private final Management management;
  private final String queue;
  private final List<String> added = new ArrayList<>();
  private final List<String> running = new ArrayList<>();

  ArtemisCluster(Management management, String queue) {
    this.management = management;
    this.queue = queue;
  }

  String local() {
    return queue + "-local";
  }

  String peer() {
    return queue + "-peer";
  }

  /** Returns the JNDI name of the local broker's connection factory, without {@code java:/}. */
  String factory() {
    return local() + "-factory";
  }

  void start() {
    FaultServer.rules().add(HOLD_MESSAGES);
    add(local(), LOCAL_ID, PEER_ID);
    add(peer(), PEER_ID, LOCAL_ID);
  }

  void stopPeer() {
    stop(peer());
  }

  @Override
  public void close() {
    List.copyOf(running).forEach(this::stop);
    added.forEach(broker -> management.execute(onBroker("remove", broker)));
  }

  private void add(String broker, int id, int otherId) {
    ModelNode batch = Management.operation("composite");
    ModelNode server = onBroker("add", broker);
    server.get("persistence-enabled").set(false);
    server.get("security-enabled").set(false);
    batch.get("steps").add(server);
    for (String kind : List.of("bindings", "journal", "large-messages", "paging")) {
      addTo(batch, "path", kind + "-directory").get("path").set(broker + "/" + kind);
    }
    addTo(batch, "in-vm-acceptor", "own").get("server-id").set(id);
    addTo(batch, "in-vm-connector", "own").get("server-id").set(id);
    addTo(batch, "in-vm-connector", "other").get("server-id").set(otherId);
    ModelNode cluster = addTo(batch, "cluster-connection", "my-cluster");
    cluster.get("cluster-connection-address").set("jms");
    cluster.get("connector-name").set("own");
    cluster.get("static-connectors").add("other");
    cluster.get("message-load-balancing-type").set("STRICT");
    addTo(batch, "jms-queue", queue).get("entries").add("java:/" + broker + "-queue");
    ModelNode factory = addTo(batch, "connection-factory", "factory");
    factory.get("entries").add("java:/" + broker + "-factory");
    factory.get("connectors").add("own");
    management.execute(batch);
    added.add(broker);
    running.add(broker);
  }

  /** Returns a new step that adds a resource to the broker of the first step. */
  private static ModelNode addTo(ModelNode batch, String type, String name) {
    ModelNode step = batch.get("steps").add();
    step.get("operation").set("add");
    step.get("address").set(batch.get("steps").get(0).get("address")).add(type, name);
    return step;
  }

  /** The broker stops a moment later. Its removal alone would only ask for a reload. */
  private void stop(String broker) {
    // WildFly cannot remove a queue from a stopped broker.
    ModelNode removal = onBroker("remove", broker);
    removal.get("address").add("jms-queue", queue);
    management.execute(removal);
    management.execute(onBroker("force-failover", broker));
    running.remove(broker);
  }

  private static ModelNode onBroker(String operation, String broker) {
    return Management.operation(operation, "subsystem", "messaging-activemq", "server", broker);
  }
}
