package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.wildfly.core.launcher.StandaloneCommandBuilder;

/**
 * A WildFly server with its own base directory, configured by the CLI scripts of this module.
 * Several servers can use the same {@link WildFlyHome} and database if their base directories and
 * node names differ.
 *
 * <p>The process is the JVM itself, without a shell around it, so {@link #kill()} kills the server.
 * The base directory keeps Artemis' journal, the transaction log and changes made in the console
 * from one start to the next. Not thread-safe.
 */
public final class WildFlyServer implements AutoCloseable {

  /** The time without progress after which a start counts as failed. */
  public static final Duration START_LIMIT = Duration.ofMinutes(6);

  private static final Duration STOP_GRACE = Duration.ofMinutes(1);
  private static final String EAR = "restante.ear";

  private final WildFlyHome home;
  private final Path base;
  private final String node;
  private final Path ear;
  private final Path modules;
  private final String heap;
  private final List<String> jvmOptions;
  private final Map<String, String> environment;
  private final List<String> scripts;
  private final Map<String, String> properties;
  private final ServerPorts ports;
  private ManagementUser console;
  private ServerProcess process;

  private WildFlyServer(Builder builder) {
    this.home = builder.home;
    this.base = builder.base;
    this.node = builder.node;
    this.ear = builder.ear;
    this.modules = builder.modules;
    this.heap = builder.heap;
    this.jvmOptions = List.copyOf(builder.jvmOptions);
    this.environment = new TreeMap<>(builder.environment);
    this.scripts = builder.configuration;
    this.properties = Map.copyOf(builder.properties);
    stopLeftover(base);
    if (builder.fresh) {
      Directories.delete(base);
    }
    this.ports = builder.ports == null ? ServerPorts.free() : builder.ports;
  }

  /**
   * Returns a builder for a server that keeps its state in the base directory. The directory is
   * created if it is missing.
   */
  public static Builder in(WildFlyHome home, Path base) {
    return new Builder(home, base);
  }

  /**
   * Stops the server of an earlier run that still uses the base directory. Returns true if there
   * was one.
   */
  static boolean stopLeftover(Path base) {
    return OrphanProcesses.stop(baseArgument(base)) > 0;
  }

  /** Starts the process, and returns at once. */
  public WildFlyServer start() {
    if (isRunning()) {
      throw new IllegalStateException("WildFly is already running, process id " + pid());
    }
    provision();
    process = ServerProcess.start("WildFly " + node, output(), command(), base, environment);
    return this;
  }

  /** Waits until Restante's readiness check succeeds. */
  public WildFlyServer awaitReady() {
    return awaitReady(rootUri().resolve("health/ready"));
  }

  /**
   * Waits until the address responds with 200. Fails at once if the server ends or does not deploy
   * the EAR.
   */
  public WildFlyServer awaitReady(URI uri) {
    StartLog log = new StartLog(output());
    boolean answered =
        Waiting.whileProgress(
            START_LIMIT, log::steps, () -> Http.answers(uri) || !isRunning() || deploymentFailed());
    if (!answered || !isRunning() || deploymentFailed()) {
      log.portInUse()
          .ifPresent(
              port -> {
                throw new IllegalStateException(
                    "Port %s is in use. Start again, or stop the program that has it. The log is %s"
                        .formatted(port, output()));
              });
    }
    if (!isRunning()) {
      throw process.failure("ended while it started");
    }
    if (deploymentFailed() && home.isPacked()) {
      throw new BaseDirectory(home, base).deploymentFailure();
    }
    if (deploymentFailed()) {
      throw process.failure("did not deploy the EAR");
    }
    if (!answered) {
      throw process.failure("is not ready at " + uri + ", and makes no progress");
    }
    return this;
  }

  /** Stops the server cleanly. Does nothing if it is not running. */
  public void stop() {
    stop(STOP_GRACE);
  }

  /** Stops the server cleanly, and kills it if it has not ended after the grace period. */
  void stop(Duration grace) {
    if (process != null) {
      process.stop(grace);
    }
  }

  /** Kills the process, as {@code kill -9} does. Does nothing if it was never started. */
  public void kill() {
    if (process != null) {
      process.kill();
    }
  }

  /** Kills the process if it is running, and deletes the base directory with data and logs. */
  public void delete() {
    kill();
    Directories.delete(base);
  }

  /**
   * Stops the server cleanly if it is running, and starts it with the same ports, data and
   * environment.
   */
  public WildFlyServer restart() {
    stop();
    return start();
  }

  /** Waits without a time limit until the process has ended. */
  void awaitEnd() {
    process.awaitEnd();
  }

  @Override
  public void close() {
    stop();
  }

  public boolean isRunning() {
    return process != null && process.isAlive();
  }

  public long pid() {
    return process.pid();
  }

  public String node() {
    return node;
  }

  public int httpPort() {
    return ports.http();
  }

  public int managementPort() {
    return ports.management();
  }

  /**
   * Returns the address of Restante, with a slash at the end: {@code
   * http://localhost:8080/restante/}.
   */
  public URI rootUri() {
    return URI.create("http://localhost:" + httpPort() + "/restante/");
  }

  /** Returns the address of the management console. */
  public URI consoleUri() {
    return URI.create("http://localhost:" + managementPort() + "/console");
  }

  public String consoleUser() {
    return console().name();
  }

  public String consolePassword() {
    return console().password();
  }

  /** Returns the directory of the unpacked WildFly, which other servers share. */
  public Path homeDirectory() {
    return home.path();
  }

  /** Returns the log of this start and earlier ones. */
  public Path serverLog() {
    return base.resolve("log/server.log");
  }

  /**
   * Returns the directory with the data that is kept between starts: Artemis' journal and the
   * transaction log.
   */
  public Path dataDirectory() {
    return base.resolve("data");
  }

  private Path output() {
    return base.resolve("log/console.log");
  }

  private ManagementUser console() {
    if (console == null) {
      console = ManagementUser.of(base);
    }
    return console;
  }

  /**
   * Prepares the base directory. Creates the configuration again only if the scripts have changed,
   * so that changes made in the console are kept.
   */
  private void provision() {
    if (home.isPacked()) {
      new BaseDirectory(home, base).prepare(environment);
      console().writeTo(base.resolve("configuration"));
      return;
    }
    try {
      Path stamp = base.resolve("restante.stamp");
      if (!Files.exists(stamp) || !Files.readString(stamp).equals(home.stamp(scripts))) {
        Path configuration = base.resolve("configuration");
        Directories.delete(configuration);
        Directories.copy(home.configuration(scripts), configuration);
        Files.writeString(stamp, home.stamp(scripts));
      }
      Files.createDirectories(base.resolve("log"));
      console().writeTo(base.resolve("configuration"));
      deploy();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Puts the EAR where the deployment scanner finds it when the server starts. Other applications
   * stay.
   */
  private void deploy() throws IOException {
    Path deployments = base.resolve("deployments");
    Files.createDirectories(deployments);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(deployments, EAR + "*")) {
      files.forEach(Directories::delete);
    }
    if (ear != null) {
      Files.copy(ear, deployments.resolve(EAR), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private boolean deploymentFailed() {
    return Files.exists(base.resolve("deployments").resolve(EAR + ".failed"));
  }

  private List<String> command() {
    StandaloneCommandBuilder command =
        StandaloneCommandBuilder.of(home.path())
            .setBaseDirectory(base)
            .setServerConfiguration(WildFlyHome.CONFIG)
            .addJavaOptions("-Xms" + heap, "-Xmx" + heap, "-XX:MaxMetaspaceSize=512m")
            .addJavaOption("-Dorg.jboss.logmanager.nocolor=true")
            .addJavaOptions(WildFlyHome.LIBRARY_ACCESS)
            .addJavaOptions(jvmOptions);
    // The link must come first, so that WildFly takes the adapter from there.
    Optional.ofNullable(modules)
        .or(() -> AdapterLink.moduleDirectory(home.path()))
        .ifPresent(
            first ->
                command.setModuleDirs(first.toString(), home.path().resolve("modules").toString()));
    command.addServerArguments(
        "-Djboss.node.name=" + node,
        "-Djboss.tx.node.id=" + node,
        "-Djboss.socket.binding.port-offset=" + ports.offset(),
        "-Djboss.http.port=" + (ports.http() - ports.offset()));
    properties.forEach((name, value) -> command.addServerArgument("-D" + name + "=" + value));
    return command.build();
  }

  private static String baseArgument(Path base) {
    return "-Djboss.server.base.dir=" + base.toAbsolutePath().normalize();
  }

  /** A builder for servers. */
  public static final class Builder {

    private static final int REQUEST_THREADS_OF_A_CORE = 4;

    private final WildFlyHome home;
    private final Path base;
    private final Map<String, String> environment = new TreeMap<>();
    private final Map<String, String> properties = new TreeMap<>();
    private final List<String> jvmOptions = new ArrayList<>();
    private List<String> configuration = CliScripts.CONFIGURATION;
    private String node = "node1";
    private String heap = "768m";
    private Path ear;
    private Path modules;
    private ServerPorts ports;
    private boolean fresh;

    private Builder(WildFlyHome home, Path base) {
      int cores = Runtime.getRuntime().availableProcessors();
      environment.put(
          "RESTANTE_REQUEST_THREADS", Integer.toString(REQUEST_THREADS_OF_A_CORE * cores));
      this.home = home;
      this.base = base.toAbsolutePath().normalize();
    }

    /**
     * Sets the name of the node, {@code node1} by default. It has at most 23 characters, and must
     * be different for each server of a database.
     */
    public Builder node(String name) {
      this.node = name;
      return this;
    }

    /** Sets the EAR that is deployed at each start. */
    public Builder ear(Path file) {
      this.ear = file.toAbsolutePath();
      return this;
    }

    /**
     * Replaces Restante's CLI scripts by others from the directory {@code cli} of the class path.
     * Use this for a server that runs something else.
     */
    public Builder configuredBy(String... scripts) {
      this.configuration = List.of(scripts);
      return this;
    }

    /** Lets the modules in a directory take the place of those with the same names. */
    public Builder modules(Path directory) {
      this.modules = directory.toAbsolutePath();
      return this;
    }

    /** Adds a CLI script that runs after the others. */
    public Builder alsoConfiguredBy(String script) {
      this.configuration = Stream.concat(configuration.stream(), Stream.of(script)).toList();
      return this;
    }

    /** Sets the database that the datasource uses. */
    public Builder database(EmbeddedMariaDb database) {
      environment.putAll(database.serverEnvironment());
      return this;
    }

    /** Adds an environment variable to those of this process. */
    public Builder environment(String name, String value) {
      environment.put(name, value);
      return this;
    }

    /** Adds environment variables to those of this process. */
    public Builder environment(Map<String, String> variables) {
      environment.putAll(variables);
      return this;
    }

    /** Adds a system property of the server. */
    public Builder property(String name, String value) {
      properties.put(name, value);
      return this;
    }

    /** Sets the size of the heap, {@code 768m} by default. */
    public Builder heap(String size) {
      this.heap = size;
      return this;
    }

    /**
     * Configures the JVM for a short life: the start takes half the processor time, but the server
     * is slower. This is only for tests, because the JVM does not verify the classes.
     */
    public Builder shortLived() {
      return jvmOptions(WildFlyHome.SHORT_LIVED).jvmOptions(WildFlyHome.QUICK_START);
    }

    /** Uses the JVM options of a node in production. */
    public Builder longLived() {
      return jvmOptions(JavaOptions.longLived());
    }

    Builder jvmOptions(List<String> options) {
      jvmOptions.addAll(options);
      return this;
    }

    /** Sets the ports. By default, any free ports are used. */
    Builder ports(ServerPorts chosen) {
      this.ports = chosen;
      return this;
    }

    /** Deletes everything that earlier runs left in the base directory. */
    public Builder fresh() {
      this.fresh = true;
      return this;
    }

    /**
     * Creates the server without starting it. If a server of an earlier run still uses the base
     * directory, it is stopped.
     */
    public WildFlyServer build() {
      return new WildFlyServer(this);
    }
  }
}
