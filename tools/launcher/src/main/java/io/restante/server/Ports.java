package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Free ports of the loopback interface. Each port is returned only once by this JVM, even if it was
 * never bound. No other JVM of the same user gets it until this JVM ends.
 */
public final class Ports {

  /**
   * The lowest port. All ports are below the range that the operating system uses for outgoing
   * connections.
   */
  private static final int FIRST = 10_000;

  private static final int LAST = 32_000;
  private static final int ATTEMPTS = 1_000;

  private static final Set<Integer> TAKEN = ConcurrentHashMap.newKeySet();

  /**
   * A file with one byte for each port. The JVM that has a port locks its byte until the JVM ends.
   */
  private static final FileChannel RESERVATIONS = openReservations();

  private Ports() {}

  /** Returns a free port. */
  public static int free() {
    return offsetBetween(FIRST, LAST, 0);
  }

  /**
   * Returns the port in a file if it is free. Otherwise returns another one, and writes it there.
   */
  static int kept(Path file) {
    try {
      String earlier = Files.exists(file) ? Files.readString(file).strip() : "";
      if (earlier.matches("[1-5]?\\d{4}") && take(Integer.parseInt(earlier))) {
        return Integer.parseInt(earlier);
      }
      int port = free();
      if (!earlier.isEmpty()) {
        Output.say("The port of " + file + " cannot be used. The new one is " + port);
      }
      Files.writeString(file, port + "\n");
      return port;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns an offset of at least {@value #FIRST} at which all of the ports are free. */
  public static int offset(int... ports) {
    return offsetBetween(FIRST, LAST - IntStream.of(ports).max().orElse(0), ports);
  }

  /** Returns an offset from {@code first} to {@code last} at which all of the ports are free. */
  static int offsetBetween(int first, int last, int... ports) {
    for (int i = 0; i < ATTEMPTS; i++) {
      int offset = ThreadLocalRandom.current().nextInt(first, last + 1);
      if (IntStream.of(ports).allMatch(port -> take(offset + port))) {
        return offset;
      }
    }
    throw new IllegalStateException(
        "Found no free ports at an offset from " + first + " to " + last);
  }

  static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns true if the port is free, and no other caller and no other JVM has got it. */
  static boolean take(int port) {
    return isFree(port) && TAKEN.add(port) && reserve(port);
  }

  private static boolean reserve(int port) {
    try {
      return RESERVATIONS.tryLock(port, 1, false) != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static FileChannel openReservations() {
    Path file =
        Path.of(
            System.getProperty("java.io.tmpdir"),
            "restante-ports-" + System.getProperty("user.name") + ".lock");
    try {
      return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
