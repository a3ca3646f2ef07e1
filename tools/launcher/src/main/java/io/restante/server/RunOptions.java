package io.restante.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The options of {@link RunRestante}.
 *
 * @param distribution the unpacked servers
 * @param ear the EAR to deploy
 * @param data the directory with the data, which is kept between runs
 * @param httpPort the port that the user chose, or 0
 * @param portOffset the number that the user adds to all ports
 * @param demo whether the shop of the demo runs
 * @param properties system properties for the server, each as {@code -Dname=value}
 */
record RunOptions(
    Distribution distribution,
    Path ear,
    Path data,
    int httpPort,
    OptionalInt portOffset,
    boolean demo,
    List<String> properties) {

  private static final int USUAL_PORT = 8080;
  private static final String EAR = "restante.ear";
  private static final String ROOT_DIR = "restante.root.dir";
  private static final String DATA_DIR = "restante.data.dir";
  private static final String HTTP_PORT = "restante.http.port";
  private static final String PORT_OFFSET = "restante.port.offset";
  private static final String DEMO = "restante.demo";
  private static final Set<String> PROPERTIES =
      Set.of(Distribution.PROPERTY, EAR, ROOT_DIR, DATA_DIR, HTTP_PORT, PORT_OFFSET, DEMO);

  RunOptions {
    if (httpPort != 0 && portOffset.isPresent()) {
      throw new IllegalArgumentException(
          "The port offset also moves the HTTP port. Give only one of the two");
    }
  }

  /**
   * Reads the system properties {@code restante.distribution}, {@code restante.ear}, {@code
   * restante.data.dir} (relative to {@code restante.root.dir}), {@code restante.http.port}, {@code
   * restante.port.offset} and {@code restante.demo}.
   */
  static RunOptions fromSystemProperties() {
    Path ear = Path.of(System.getProperty(EAR, ""));
    if (!Files.isRegularFile(ear)) {
      throw new IllegalStateException(
          "There is no EAR at '" + ear + "'. Build the whole project: ./mvnw -Prun");
    }
    Path root = Path.of(System.getProperty(ROOT_DIR, "")).toAbsolutePath();
    Path data = root.resolve(System.getProperty(DATA_DIR, ".restante")).normalize();
    return new RunOptions(
        Distribution.current(), ear, data, wantedPort(), wantedOffset(), isDemo(), List.of());
  }

  /**
   * Returns a warning for each system property that looks like a setting of the server. The server
   * is another process, and does not get it. A warning has no value, which may be a secret.
   */
  static List<String> warnings(Set<String> properties) {
    return properties.stream()
        .filter(name -> name.startsWith("restante.") && !PROPERTIES.contains(name))
        .sorted()
        .map(
            name ->
                "-D%s does not reach the server. To set it, use RESTANTE_JAVA_OPTS=-D%s=VALUE"
                    .formatted(name, name))
        .toList();
  }

  /** Maven gives a property without a value the value {@code true}, and Java an empty one. */
  private static boolean isDemo() {
    String demo = System.getProperty(DEMO, "false");
    return demo.isEmpty() || Boolean.parseBoolean(demo);
  }

  /** Returns the port that the user chose, or 0. */
  private static int wantedPort() {
    String port = System.getProperty(HTTP_PORT, "").strip();
    return port.isEmpty() || port.equals("0") ? 0 : ServerPorts.parse(HTTP_PORT, port);
  }

  private static OptionalInt wantedOffset() {
    String offset = System.getProperty(PORT_OFFSET, "");
    return offset.isBlank()
        ? OptionalInt.empty()
        : OptionalInt.of(ServerPorts.parseOffset(PORT_OFFSET, offset));
  }

  /**
   * Call this after servers of an earlier run have been stopped, because they may use the ports.
   */
  ServerPorts freePorts() {
    if (portOffset.isEmpty()) {
      return ServerPorts.withHttp(freeHttpPort());
    }
    ServerPorts ports = ServerPorts.withOffset(portOffset.getAsInt());
    OptionalInt used = ports.firstInUse();
    if (used.isPresent()) {
      String option = distribution.isPacked() ? "--port-offset" : "-Drestante.port.offset=…";
      throw new IllegalStateException(
          "Port " + used.getAsInt() + " is in use. Choose another offset with " + option);
    }
    return ports;
  }

  /**
   * Returns the port that the user chose. Without a choice, returns 8080 if it is free, and
   * otherwise any free port.
   */
  private int freeHttpPort() {
    if (httpPort == 0) {
      return Ports.take(USUAL_PORT) ? USUAL_PORT : Ports.free();
    }
    if (!Ports.isFree(httpPort)) {
      String option = distribution.isPacked() ? "--port" : "-Drestante.http.port=…";
      throw new IllegalStateException(
          "Port " + httpPort + " is in use or needs root. Choose another one with " + option);
    }
    return httpPort;
  }
}
