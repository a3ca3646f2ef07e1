package io.restante.test.failover;

import io.restante.server.WildFlyServer;
import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import org.jboss.dmr.ModelNode;

/** All that the page sets up: HAProxy, two nodes of the last release, and Galera. */
final class Installation implements AutoCloseable {

  static final Path THIS_BUILD = Path.of(System.getProperty("restante.ear"));

  private static final int NODES = 2;

  private final Path directory;
  private final Page page = new Page();
  private final GaleraCluster galera;
  private final OwnServer own;
  private final Balancer balancer;

  Installation(Path directory) throws IOException, InterruptedException {
    this.directory = directory;
    Path released = ReleasedBuild.ear(Baseline.PREVIOUS);
    galera = new GaleraCluster(page, directory);
    // The second node has the form of a URL that lists the Galera servers.
    String sequential = galera.url().replace("//", "sequential://") + "?galeraAllowedState=4";
    OwnServer.Builder builder =
        OwnServer.builder().nodes(NODES).databaseUrl(0, galera.url()).databaseUrl(1, sequential);
    for (int i = 0; i < NODES; i++) {
      builder.ear(i, Files.copy(released, ear(i)));
    }
    page.replace("10.1.0.5", "127.0.0.1");
    Properties settings = new Properties();
    settings.load(new StringReader(page.block(Balancer.SECTION, 2)));
    settings.stringPropertyNames().forEach(key -> builder.property(key, settings.getProperty(key)));
    own = builder.build();
    List<Integer> ports = List.of(own.node(0).httpPort(), own.node(1).httpPort());
    balancer = new Balancer(page, directory, ports, "");
  }

  /** Begins with one MariaDB, and then turns it into a cluster. */
  void start() throws IOException, SQLException {
    galera.startSingleServer(own.database().password());
    galera.addShop();
    // With a key file, both nodes can start at the same time.
    Files.createDirectories(own.keyFile().getParent());
    Files.copy(Baseline.FORMAT_2.file("keys.json"), own.keyFile());
    Files.setPosixFilePermissions(own.keyFile(), PosixFilePermissions.fromString("rw-------"));
    List<WildFlyServer> nodes = List.of(own.node(0).start(), own.node(1).start());
    // The URL of the second node accepts only a server with Galera.
    own.node(0).awaitReady();
    galera.switchGaleraOn();
    galera.addServers();
    nodes.forEach(WildFlyServer::awaitReady);
    awaitNodes();
  }

  OwnServer own() {
    return own;
  }

  GaleraCluster galera() {
    return galera;
  }

  Balancer balancer() {
    return balancer;
  }

  /** Returns a new client of the administrator that calls the proxy. */
  RestClient admin() {
    return RestClient.at(balancer.baseUri()).withToken(own.adminToken());
  }

  /** Drains and stops a node, and replaces its EAR. */
  void stopForUpgrade(int index, Path next) throws IOException {
    awaitNodes();
    balancer.drain(own.node(index));
    manage(index, Management.operation("suspend"));
    own.node(index).stop();
    // A node takes this file at its start.
    Files.copy(next, ear(index), StandardCopyOption.REPLACE_EXISTING);
  }

  void startAgain(int index) {
    putBack(own.node(index).start());
  }

  /** Starts Restante again on a node. This takes a third of the time of a restart of WildFly. */
  void redeploy(int index) {
    awaitNodes();
    balancer.drain(own.node(index));
    manage(index, Management.operation("redeploy", "deployment", "restante.ear"));
    putBack(own.node(index));
  }

  private void putBack(WildFlyServer node) {
    balancer.putBack(node.awaitReady());
    balancer.awaitUp(node);
  }

  private void manage(int index, ModelNode operation) {
    try (Management management = own.management(index)) {
      management.execute(operation);
    }
  }

  void awaitNodes() {
    for (int i = 0; i < NODES; i++) {
      balancer.awaitUp(own.node(i));
    }
  }

  private Path ear(int index) {
    return directory.resolve("node%d.ear".formatted(index + 1));
  }

  @Override
  public void close() {
    balancer.close();
    own.close();
    galera.close();
  }
}
