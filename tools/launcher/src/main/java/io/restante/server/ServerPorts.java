package io.restante.server;

import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The ports of a server. Some of WildFly's ports are constants, which only an offset can move. The
 * HTTP port can be chosen.
 *
 * @param offset the number that WildFly adds to each port
 * @param http the port for clients
 * @param management the port of the management console
 */
record ServerPorts(int offset, int http, int management) {

  private static final int MAX_PORT = 65_535;
  private static final int HTTP = 8080;
  private static final int HTTPS = 8443;
  private static final int MANAGEMENT = 9990;
  private static final int[] OTHERS = {HTTPS, MANAGEMENT, 8009, 3528, 3529, 4712, 4713};

  /** Returns the port that an option or a variable with the name has as its value. */
  static int parse(String name, String value) {
    return parseBetween(1, MAX_PORT, name, value);
  }

  /** Returns the offset that an option with the name has as its value. */
  static int parseOffset(String name, String value) {
    return parseBetween(0, MAX_PORT - MANAGEMENT, name, value);
  }

  private static int parseBetween(int min, int max, String name, String value) {
    int number = value.strip().matches("[0-9]{1,5}") ? Integer.parseInt(value.strip()) : -1;
    if (number < min || number > max) {
      throw new IllegalArgumentException(
          name + " is '" + value + "', but must be " + min + " to " + max);
    }
    return number;
  }

  /** Returns WildFly's usual ports, all moved by an offset. */
  static ServerPorts withOffset(int offset) {
    return new ServerPorts(offset, HTTP + offset, MANAGEMENT + offset);
  }

  /** Returns a port for HTTP, HTTPS or management that is in use. */
  OptionalInt firstInUse() {
    return IntStream.of(http, HTTPS + offset, management)
        .filter(port -> !Ports.isFree(port))
        .findFirst();
  }

  /** Returns ports that are all free. */
  static ServerPorts free() {
    return withOffset(
        Ports.offset(IntStream.concat(IntStream.of(OTHERS), IntStream.of(HTTP)).toArray()));
  }

  /**
   * Returns ports with the chosen HTTP port. The others are WildFly's defaults if these are free,
   * and otherwise have an offset. The offset is lower than the HTTP port, because WildFly adds it
   * to a number that must be positive.
   */
  static ServerPorts withHttp(int http) {
    // A server that starts at the same moment has not bound its ports yet, but it has taken them.
    // The HTTP port may be taken by the caller, and is then still this server's.
    Ports.take(http);
    boolean usual = IntStream.of(OTHERS).allMatch(Ports::take);
    int offset = usual ? 0 : Ports.offsetBetween(1, Math.min(http - 1, 20_000), OTHERS);
    return new ServerPorts(offset, http, MANAGEMENT + offset);
  }
}
