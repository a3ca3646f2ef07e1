package io.restante.test.failover;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.Ports;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Three Galera servers behind the proxy of the database. */
final class GaleraCluster implements AutoCloseable {

  private final Page page;
  private final Path socket;
  private final List<GaleraServer> servers = new ArrayList<>();
  private final int port = Ports.free();
  private Program proxy;

  GaleraCluster(Page page, Path directory) throws IOException {
    this.page = page;
    socket = directory.resolve("galera.sock");
    String password = UUID.randomUUID().toString();
    for (String name : List.of("g1", "g2", "g3")) {
      servers.add(new GaleraServer(name, page, directory, password));
    }
    page.replace("db.example", "127.0.0.1");
    page.replace("db.example:3306", "127.0.0.1:" + port);
    page.replace("/run/haproxy/galera.sock", socket.toString());
  }

  /** Returns the URL of the page, which leads to the proxy. */
  String url() {
    return page.block("The proxy of the database", 1).strip().replaceAll(".*='|'", "");
  }

  List<GaleraServer> servers() {
    return servers;
  }

  /** Starts the first server without Galera, at the later address of the proxy. */
  void startSingleServer(String passwordOfRestante) throws IOException, SQLException {
    GaleraServer first = servers.get(0);
    first.startWithoutGalera(port);
    first.execute("CREATE DATABASE restante CHARACTER SET utf8mb4");
    first.execute(
        "GRANT ALL ON restante.* TO restante@127.0.0.1 IDENTIFIED BY '%s'"
            .formatted(passwordOfRestante));
    first.execute(page.block("The servers", 1));
  }

  /** Makes the single server the first one of a cluster, and starts the proxy. */
  void switchGaleraOn() throws IOException, SQLException {
    servers.get(0).execute(page.block("An existing database", 0));
    servers.get(0).startCluster();
    proxy = HaProxy.start(page.block("The proxy of the database", 0), socket);
  }

  void addServers() throws IOException {
    servers.get(1).join();
    servers.get(2).join();
    awaitAllUp();
  }

  void awaitAllUp() {
    patiently().until(this::states, all -> all.stream().allMatch(line -> line.endsWith(",UP")));
  }

  /** Returns the server that has the connections. Fails unless there is exactly one. */
  GaleraServer writer() {
    List<String> states = states();
    List<GaleraServer> used =
        servers.stream()
            .filter(
                server -> states.stream().noneMatch(line -> line.startsWith(server.name() + ",0,")))
            .toList();
    assertThat(used).as("%s", states).hasSize(1);
    return used.get(0);
  }

  GaleraServer standby() {
    GaleraServer writer = writer();
    return servers.stream().filter(server -> !server.equals(writer)).findFirst().orElseThrow();
  }

  /** Takes a server out of the proxy, as before its maintenance, and puts it back. */
  void takeOutDuring(GaleraServer server, Runnable maintenance) {
    Program.shell(page.block("Failover", 1).replace("/g1 ", "/" + server.name() + " "));
    maintenance.run();
    Program.shell(page.block("Failover", 2).replace("/g1 ", "/" + server.name() + " "));
    awaitAllUp();
  }

  /** Returns lines such as {@code g1,12,UP}. */
  private List<String> states() {
    return Program.shell(page.block("Failover", 0))
        .lines()
        .filter(line -> line.matches("g\\d,.*"))
        .toList();
  }

  @Override
  public void close() {
    if (proxy != null) {
      proxy.close();
    }
    servers.forEach(GaleraServer::close);
  }

  /** Creates the schema of an application. */
  void addShop() throws SQLException {
    GaleraServer first = servers().get(0);
    first.execute("CREATE DATABASE shop");
    first.execute(
        "CREATE TABLE shop.booking (id BIGINT AUTO_INCREMENT PRIMARY KEY, order_id VARCHAR(200))");
    first.execute("GRANT ALL ON shop.* TO restante@127.0.0.1");
  }
}
