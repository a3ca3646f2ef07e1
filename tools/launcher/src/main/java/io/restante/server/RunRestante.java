package io.restante.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The main class of {@code ./mvnw -Prun}, and the command {@code bin/restante dev}. It runs an
 * embedded MariaDB and a WildFly with the EAR, on data that is kept between runs.
 *
 * <p>The data directory is locked while this process runs. If the lock is free, but servers still
 * use the directory, their launcher was killed. They are stopped, and new ones start on their data.
 */
public final class RunRestante {

  private static final String WEBSOCKET = "RESTANTE_AMQP_WEBSOCKET";
  private static final String DECISION_TABLE = "RESTANTE_JMS_CREATE_DECISION_TABLE";
  private static final String AUTO_CREATE = "RESTANTE_AMQP_AUTO_CREATE";

  /**
   * Marks a data directory whose AMQP clients create queues and topics. Earlier ones keep the
   * default.
   */
  private static final String AUTO_CREATE_FILE = "amqp-auto-create";

  private static final String TOKEN_FILE = "admin-token";
  private static final String TOKEN_PREFIX = "rst_";

  private final RunOptions options;
  private final MariaDbChoice mariaDb;
  private EmbeddedMariaDb database;
  private WildFlyServer server;
  private StarterContent content;
  private volatile boolean stopping;

  private RunRestante(RunOptions options, MariaDbChoice mariaDb) {
    this.options = options;
    this.mariaDb = mariaDb;
  }

  /**
   * Starts everything, prints the addresses, and returns when the servers have been stopped. The
   * options are system properties: see {@link RunOptions}.
   */
  public static void main(String... arguments) {
    RunOptions.warnings(System.getProperties().stringPropertyNames()).forEach(Output::say);
    run(RunOptions.fromSystemProperties());
  }

  static void run(RunOptions options) {
    MariaDbChoice mariaDb = MariaDbChoice.of(options.distribution(), MariaDbPrograms.setting());
    // A leftover WildFly stops before its database, so that it can end cleanly.
    DirectoryLock lock =
        DirectoryLock.takeOver(
            options.data(),
            "Its addresses are in run.json there. Stop it, or choose another data directory");
    try (lock) {
      new RunRestante(options, mariaDb).runUntilStopped();
    }
  }

  private void runUntilStopped() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop-restante"));
    try {
      Output.say("Data in " + options.data());
      RunFile.delete(file("run.json"));
      prepareDatabase();
      // WildFly needs its database only after some seconds, so both start at the same time.
      startServer();
      startDatabase();
      server.awaitReady();
      if (Http.refusesToken(server.rootUri().resolve("v1/whoami"), adminToken())) {
        restartWithNewToken();
        server.awaitReady();
      }
      Dispatch state = Dispatch.ofNode(server.rootUri()).orElse(Dispatch.RUNNING);
      startContent(state);
      RunFile facts = new RunFile(file("run.json"), server, database, adminToken());
      facts.write();
      System.out.println(facts.summary(options.demo(), options.distribution(), state));
      server.awaitEnd();
      requireStopping();
    } catch (IllegalStateException e) {
      if (!stopping) {
        throw e;
      }
    } finally {
      stop();
    }
  }

  private synchronized void prepareDatabase() {
    requireNotStopping();
    boolean isNew = !Files.exists(file("mariadb"));
    // The user may have chosen a data directory that others can read.
    Directories.createPrivate(file("mariadb"));
    Directories.createPrivate(file("wildfly"));
    if (isNew) {
      SecretFile.write(file(AUTO_CREATE_FILE), "");
    }
    database =
        EmbeddedMariaDb.in(file("mariadb"))
            .distribution(options.distribution())
            .choice(mariaDb)
            .redoLog("96M")
            // The datasources of applications have this port.
            .portIn(file("mariadb-port"))
            // Other applications on the server can create their own schemas.
            .statement("GRANT ALL ON `%`.* TO restante@127.0.0.1")
            .build();
  }

  private synchronized void startDatabase() {
    requireNotStopping();
    MariaDbPrograms programs = mariaDb.programs();
    Output.say(
        mariaDb.embedded()
            ? "Starting MariaDB"
            : "Starting MariaDB " + programs.series() + " from " + programs.server());
    database.start();
  }

  private synchronized void startServer() {
    requireNotStopping();
    Output.say("Starting WildFly");
    WildFlyServer.Builder builder =
        WildFlyServer.in(WildFlyHome.of(options.distribution()), file("wildfly"))
            .ear(options.ear())
            .longLived()
            .jvmOptions(JavaOptions.collector(System.getenv()))
            .jvmOptions(WildFlyHome.QUICK_START)
            .jvmOptions(JavaOptions.words(System.getenv().getOrDefault("RESTANTE_JAVA_OPTS", "")))
            .jvmOptions(options.properties())
            .database(database)
            .ports(options.freePorts())
            .environment(switchesOfScripts())
            .environment("RESTANTE_ADMIN_TOKEN", adminToken())
            .environment("RESTANTE_KEYS_FILE", file("keys.json").toString())
            .environment("RESTANTE_KEYS_CREATE", "true")
            .environment(WEBSOCKET, System.getenv().getOrDefault(WEBSOCKET, "true"))
            .environment(DECISION_TABLE, System.getenv().getOrDefault(DECISION_TABLE, "true"))
            .environment(
                AUTO_CREATE,
                System.getenv()
                    .getOrDefault(
                        AUTO_CREATE, Boolean.toString(Files.exists(file(AUTO_CREATE_FILE)))))
            .environment(Unlimited.forValidCallers());
    for (String script : CliScripts.OF_JMS) {
      if (CliScripts.isOn(script, System.getenv(), List.of())) {
        builder.alsoConfiguredBy(script);
      }
    }
    server = builder.build().start();
  }

  /** No start makes a revoked or erased token valid again, and a node reads its token only once. */
  private synchronized void restartWithNewToken() {
    requireNotStopping();
    Output.say("The admin token is no longer valid. Restarting WildFly with a new administrator");
    server.stop();
    SecretFile.write(file(TOKEN_FILE), TOKEN_PREFIX + SecretFile.random());
    startServer();
  }

  /** Returns the variables that switch on optional scripts. This server has no certificate. */
  private static Map<String, String> switchesOfScripts() {
    Map<String, String> variables = new HashMap<>(System.getenv());
    variables.keySet().retainAll(CliScripts.SWITCHES.values());
    variables.remove(TlsKeyStore.FILE);
    return variables;
  }

  private synchronized void startContent(Dispatch state) {
    requireNotStopping();
    content = new StarterContent(server.rootUri(), adminToken(), options.demo());
    content.start(state);
  }

  /**
   * Stops the servers. This is called at the end of a run and when the process is asked to end. The
   * second call does nothing.
   */
  private synchronized void stop() {
    if (stopping) {
      return;
    }
    stopping = true;
    RunFile.delete(file("run.json"));
    if (content != null) {
      content.close();
    }
    if (server != null) {
      Output.say("Stopping WildFly");
      server.stop();
    }
    if (database != null && database.isRunning()) {
      Output.say("Stopping MariaDB");
      database.stop();
    }
    Output.say("Stopped");
  }

  private void requireStopping() {
    if (!stopping) {
      throw new IllegalStateException(
          "WildFly has ended unexpectedly. Its log is " + server.serverLog());
    }
  }

  private void requireNotStopping() {
    if (stopping) {
      throw new IllegalStateException("Stopped while starting");
    }
  }

  private String adminToken() {
    return SecretFile.readOrCreate(file(TOKEN_FILE), TOKEN_PREFIX);
  }

  private Path file(String name) {
    return options.data().resolve(name);
  }
}
