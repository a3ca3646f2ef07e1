package io.restante.bench;

import io.restante.bench.atomic.RestCommands;
import io.restante.bench.queue.RestQueues;
import io.restante.bench.schedule.RestSchedules;
import io.restante.bench.topic.RestTopics;
import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.PrincipalRequests;
import io.restante.server.Distribution;
import io.restante.server.EmbeddedMariaDb;
import io.restante.server.Ports;
import io.restante.server.Unlimited;
import io.restante.server.WildFlyHome;
import io.restante.server.WildFlyServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The servers of the benchmark: a MariaDB that all systems share, and a WildFly with the EAR. */
public final class Servers implements AutoCloseable {
  private static final String TOKEN = "rst_bench_only_0123456789abcdef";

  private final Path directory;
  private final Path ear;
  private final String urlOptions;
  private final EmbeddedMariaDb database;
  private final List<EmbeddedMariaDb> databases;
  private final List<WildFlyServer> nodes = new ArrayList<>();
  private final int amqpPort = Ports.free();
  private UnaryOperator<WildFlyServer.Builder> options;
  private WildFlyServer server;

  Servers(Path directory) {
    this(directory, UnaryOperator.identity());
  }

  /**
   * @param options changes the configuration of each node
   */
  public Servers(Path directory, UnaryOperator<WildFlyServer.Builder> options) {
    this(directory, Path.of(System.getProperty("restante.ear")), "", options);
  }

  /**
   * @param urlOptions options for the URL of the database, or nothing
   */
  Servers(
      Path directory, Path ear, String urlOptions, UnaryOperator<WildFlyServer.Builder> options) {
    this.urlOptions = urlOptions;
    this.options = options;
    this.directory = directory;
    this.ear = ear;
    databases = DatabaseLauncher.start(directory);
    database = databases.get(0);
    server = start("node1", "wildfly", amqpPort).awaitReady();
    nodes.add(server);
  }

  /** Starts the build that the properties {@code bench.earlier…} describe. */
  public static Servers earlier(Path directory, UnaryOperator<WildFlyServer.Builder> options) {
    String modules = System.getProperty("bench.earlier-modules", "");
    return new Servers(
        directory.resolve("earlier"),
        Path.of(System.getProperty("bench.earlier")),
        System.getProperty("bench.earlier-url", ""),
        node ->
            options
                .apply(modules.isEmpty() ? node : node.modules(Path.of(modules)))
                // The JVM reads this variable last, so it overrides the options of this build.
                .environment("_JAVA_OPTIONS", System.getProperty("bench.earlier-jvm", "")));
  }

  private WildFlyServer start(String node, String base, int port) {
    return options
        .apply(WildFlyServer.in(WildFlyHome.of(Distribution.current()), directory.resolve(base)))
        .node(node)
        .fresh()
        .ear(ear)
        .database(database)
        .environment(
            "RESTANTE_DB_URL", database.jdbcUrl() + (urlOptions.isEmpty() ? "" : "?" + urlOptions))
        // See DatabaseLauncher.
        .environment("RESTANTE_DB_ACCEPT_UNBUFFERED_LOG", "true")
        .environment("RESTANTE_ADMIN_TOKEN", TOKEN)
        .environment("RESTANTE_AMQP_PORT", Integer.toString(port))
        .environment("RESTANTE_KEYS_FILE", directory.resolve("keys.json").toString())
        .environment("RESTANTE_KEYS_CREATE", "true")
        .environment(Unlimited.forAll())
        .environment("RESTANTE_WEBHOOK_ALLOWED_HOSTS", "127.0.0.1")
        .environment("RESTANTE_PUSH_ALLOWED_HOSTS", "127.0.0.1")
        .environment("JAVA_TOOL_OPTIONS", System.getProperty("bench.jvm", ""))
        .heap("2g")
        .longLived()
        .build()
        .start();
  }

  /** Replaces all nodes by one that has a further system property. It may have another port. */
  public void restartWith(String property, String value) {
    UnaryOperator<WildFlyServer.Builder> before = options;
    options = node -> before.apply(node).property(property, value);
    nodes.forEach(WildFlyServer::stop);
    nodes.clear();
    server = start("node1", "wildfly", amqpPort).awaitReady();
    nodes.add(server);
  }

  /** Returns the token of the administrator. */
  public String token() {
    return TOKEN;
  }

  public int amqpPort() {
    return amqpPort;
  }

  public RestSystem rest() {
    return new RestSystem(server.rootUri(), TOKEN);
  }

  public RestQueues queues() {
    return new RestQueues(server.rootUri(), TOKEN);
  }

  public RestCommands commands() {
    return new RestCommands(server.rootUri(), TOKEN);
  }

  public RestSchedules schedules() {
    return new RestSchedules(server.rootUri(), TOKEN);
  }

  public RestanteClient client() {
    return client(TOKEN);
  }

  public RestanteClient client(String token) {
    return RestanteClient.builder()
        .endpoint(server.rootUri().resolve("/restante/v1").toString())
        .token(() -> token)
        .build();
  }

  /**
   * Gives the administrator the grant of an application that consumes. Without it, the node writes
   * an audit record for each queue, once a minute.
   */
  public void grantConsume() {
    grant("main", "queue:consume");
  }

  /** Gives the administrator a capability on all resources of a domain. */
  public void grant(String domain, String capability) {
    try (RestanteClient client = client()) {
      PrincipalRequests principals = client.principals();
      String id = principals.whoami().text("principalId");
      JsonObject policy = principals.grants(id);
      List<JsonObject> grants = new ArrayList<>(policy.objects("grants"));
      grants.add(
          JsonObject.of("domain", domain).with("capability", capability).with("resource", "*"));
      principals.putGrants(id, policy.number("policyEpoch"), grants);
    }
  }

  /** Does some work while the process of WildFly is stopped by a signal. */
  public <T> T whileStopped(Supplier<T> work) {
    signal("STOP");
    try {
      return work.get();
    } finally {
      signal("CONT");
    }
  }

  private void signal(String name) {
    ProcessBuilder kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + server.pid());
    PeerProcess.start("kill", directory.resolve("kill.log"), kill).awaitEnd();
  }

  public RestTopics topics() {
    return new RestTopics(server.rootUri(), TOKEN);
  }

  /** Starts a second node on the same database, and stops it after the work. */
  public void withOtherNode(Consumer<RestTopics> work) {
    try {
      work.accept(new RestTopics(scaleTo(2).get(1), TOKEN));
    } finally {
      scaleTo(1);
    }
  }

  /** Starts or stops other nodes until this number of nodes is ready. Returns their addresses. */
  public List<URI> scaleTo(int count) {
    while (nodes.size() > count) {
      nodes.remove(nodes.size() - 1).stop();
    }
    for (int i = nodes.size() + 1; i <= count; i++) {
      nodes.add(start("node" + i, "wildfly-" + i, Ports.free()));
    }
    return nodes.stream().map(node -> node.awaitReady().rootUri()).toList();
  }

  /** Returns the database of the nodes, and then the other servers of its Galera cluster. */
  public List<EmbeddedMariaDb> databases() {
    return databases;
  }

  public WildFlyServer wildFly() {
    return server;
  }

  public EmbeddedMariaDb database() {
    return database;
  }

  ManagementPort management() {
    return new ManagementPort(server);
  }

  public JdbcSystem jdbc() {
    return new JdbcSystem(database.jdbcUrl(), database.user(), database.password());
  }

  /** Returns the processor time that the processes have used. */
  public Cpu cpu() {
    Duration ofNodes =
        nodes.stream().map(node -> cpu(node.pid())).reduce(Duration.ZERO, Duration::plus);
    return new Cpu(ofNodes, cpu(database.pid()), cpu(ProcessHandle.current().pid()));
  }

  /** Returns the processor time that a process has used. */
  public static Duration cpu(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElse(Duration.ZERO);
  }

  /** Returns the resident memory of WildFly in MiB, or nothing if this is not Linux. */
  OptionalDouble residentMebibytes() {
    try (Stream<String> lines =
        Files.lines(Path.of("/proc", Long.toString(server.pid()), "status"))) {
      return lines
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
          .findFirst();
    } catch (IOException notLinux) {
      return OptionalDouble.empty();
    }
  }

  /** Kills the servers, and deletes their data and logs. */
  void delete() {
    nodes.forEach(WildFlyServer::delete);
    databases.forEach(EmbeddedMariaDb::delete);
  }

  @Override
  public void close() {
    nodes.forEach(WildFlyServer::stop);
    databases.forEach(EmbeddedMariaDb::stop);
  }

  /** The processor times of all nodes, their MariaDB and the benchmark itself. */
  public record Cpu(Duration server, Duration database, Duration driver) {
    public Cpu since(Cpu earlier) {
      return new Cpu(
          server.minus(earlier.server),
          database.minus(earlier.database),
          driver.minus(earlier.driver));
    }
  }
}
