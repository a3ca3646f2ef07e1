package io.restante.server;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The variables of {@code bin/restante run}. An empty variable counts as not set. */
final class NodeSettings {

  private static final String NODE = "RESTANTE_NODE";
  private static final String KEYS_FILE = "RESTANTE_KEYS_FILE";
  private static final List<String> REQUIRED =
      List.of("RESTANTE_DB_URL", "RESTANTE_DB_PASSWORD", NODE, KEYS_FILE, Launcher.DATA_DIRECTORY);
  private static final String LOOPBACK = "127.0.0.1";

  /** The limit of WildFly's transaction manager for the id of a node. */
  private static final int NODE_BYTES = 23;

  /** How long a stop waits for running requests. A long poll ends at once. */
  private static final int DRAIN_SECONDS = 30;

  /** The limits for deserialization that WildFly's {@code standalone.conf} sets. */
  private static final String SERIAL_FILTER =
      "maxbytes=10485760;maxdepth=128;maxarray=100000;maxrefs=300000";

  private final Map<String, String> variables;
  private final Listener http;
  private final Listener https;
  private final Listener management;
  private final Optional<Listener> metrics;
  private final List<String> logOptions;
  private final List<String> properties;

  /**
   * @param properties those of the command line, each as {@code -Dname=value}
   */
  NodeSettings(Map<String, String> environment, List<String> properties) {
    this.properties = properties;
    variables = NodeVariables.resolve(environment, Path.of(""));
    requireVariables();
    if (!value("RESTANTE_DB_URL", "").startsWith("jdbc:mariadb:")) {
      throw new IllegalArgumentException(
          "RESTANTE_DB_URL must begin with jdbc:mariadb:, as in jdbc:mariadb://db:3306/restante");
    }
    if (node().length() > NodeVariables.LONGEST_NODE) {
      throw new IllegalArgumentException(
          NODE + " may have at most " + NodeVariables.LONGEST_NODE + " characters");
    }
    // WildFly has another working directory.
    Stream.of(KEYS_FILE, TlsKeyStore.FILE, Launcher.DATA_DIRECTORY)
        .filter(this::isSet)
        .forEach(name -> variables.put(name, absolute(variables.get(name))));
    if (isSet(TlsKeyStore.FILE)) {
      TlsKeyStore.check(
          Path.of(variables.get(TlsKeyStore.FILE)), variables.get(TlsKeyStore.PASSWORD));
    }
    String address = value("RESTANTE_BIND_ADDRESS", LOOPBACK);
    // Each request has a token, so a certificate closes the port without TLS to other machines.
    String plainAddress = isSet(TlsKeyStore.FILE) ? LOOPBACK : address;
    http = listener(value("RESTANTE_HTTP_ADDRESS", plainAddress), "RESTANTE_HTTP_PORT", "8080");
    https = listener(address, "RESTANTE_HTTPS_PORT", "8443");
    management =
        listener(
            value("RESTANTE_MANAGEMENT_ADDRESS", LOOPBACK), "RESTANTE_MANAGEMENT_PORT", "9990");
    metrics =
        Optional.of("RESTANTE_METRICS_PORT")
            .filter(this::isSet)
            .map(port -> listener(value("RESTANTE_METRICS_ADDRESS", address), port, ""));
    logOptions =
        List.of(
            "-Dzip.log.json=" + NodeVariables.logsJson(variables),
            "-Dzip.log.text=" + !NodeVariables.logsJson(variables),
            "-Dzip.log.level=" + NodeVariables.logLevel(variables));
  }

  Map<String, String> variables() {
    return Map.copyOf(variables);
  }

  String node() {
    return value(NODE, "");
  }

  /** Returns the name of the node if it is short enough, and otherwise a hash of it. */
  String transactionId() {
    byte[] name = node().getBytes(StandardCharsets.UTF_8);
    return name.length <= NODE_BYTES
        ? node()
        : UUID.nameUUIDFromBytes(name).toString().replace("-", "").substring(0, NODE_BYTES);
  }

  Path data() {
    return Path.of(variables.get(Launcher.DATA_DIRECTORY));
  }

  List<Listener> listeners() {
    return List.of(http, https, management);
  }

  /** Opens the port that has only the metrics, if its variable is set. */
  Optional<MetricsPort> openMetrics() {
    return metrics.map(own -> new MetricsPort(own, management));
  }

  /** Returns the options of WildFly's JVM. Those of the operator are the last, so they win. */
  List<String> javaOptions() {
    List<String> options =
        new ArrayList<>(JavaOptions.words(value("JBOSS_JAVA_SIZING", "-Xms1g -Xmx1g")));
    // After this error, threads may be missing. A new process is the only safe state.
    options.add("-XX:+ExitOnOutOfMemoryError");
    options.addAll(JavaOptions.longLived());
    options.addAll(JavaOptions.collector(variables));
    options.add("-Djdk.serialFilter=" + SERIAL_FILTER);
    options.add("-Dorg.jboss.logmanager.nocolor=true");
    options.add("-Djava.net.preferIPv4Stack=" + listeners().stream().noneMatch(Listener::isIpv6));
    options.add("-Dorg.wildfly.sigterm.suspend.timeout=" + DRAIN_SECONDS);
    options.addAll(logOptions);
    options.addAll(JavaOptions.words(value("RESTANTE_JAVA_OPTS", "")));
    options.addAll(properties);
    return options;
  }

  List<String> serverArguments() {
    return List.of(
        "-Djboss.node.name=" + node(),
        "-Djboss.tx.node.id=" + transactionId(),
        "-Drestante.node.name=" + node(),
        "-Djboss.bind.address=" + https.address(),
        "-Djboss.bind.address.http=" + http.address(),
        "-Djboss.bind.address.management=" + management.address(),
        "-Djboss.http.port=" + http.port(),
        "-Djboss.https.port=" + https.port(),
        "-Djboss.management.http.port=" + management.port());
  }

  String addresses() {
    return "http://%s/restante, https://%s/restante, management on http://%s"
        .formatted(http.authority(), https.authority(), management.authority());
  }

  private void requireVariables() {
    List<String> missing = new ArrayList<>(REQUIRED);
    if (isSet(TlsKeyStore.FILE)) {
      missing.add(TlsKeyStore.PASSWORD);
    }
    missing.removeIf(this::isSet);
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException(
          "Set "
              + String.join(", ", missing)
              + ". The file deploy/environment.example explains the variables."
              + " To try Restante without a database, use: restante dev");
    }
  }

  private Listener listener(String address, String variable, String usualPort) {
    return new Listener(address, ServerPorts.parse(variable, value(variable, usualPort)), variable);
  }

  private boolean isSet(String name) {
    return !variables.getOrDefault(name, "").isBlank();
  }

  private String value(String name, String otherwise) {
    return isSet(name) ? variables.get(name).strip() : otherwise;
  }

  private static String absolute(String path) {
    return Path.of(path).toAbsolutePath().normalize().toString();
  }
}
