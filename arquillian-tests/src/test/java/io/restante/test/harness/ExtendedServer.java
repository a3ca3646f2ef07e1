package io.restante.test.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The server for tests that need more than the usual WildFly. It exports traces, has the subsystem
 * of Reactive Messaging, and runs with libfaketime. The classes that are annotated with {@link
 * OnExtendedServer} share it, one after another.
 */
public final class ExtendedServer {
  /** The dynamic linker replaces {@code $LIB} with the directory of the architecture. */
  private static final String FAKETIME = "/usr/$LIB/faketime/libfaketimeMT.so.1";

  private static final SharedServer SERVER = new SharedServer(ExtendedServer::start);

  private static volatile Collector collector;

  private ExtendedServer() {}

  /** Returns the server. Starts the processes that do not run, and waits until it is ready. */
  public static OwnServer running() {
    return SERVER.running();
  }

  /** Returns the receiver of the traces of the running server. */
  public static Collector collector() {
    return collector;
  }

  /**
   * Sets the clock of the server's process, within a second.
   *
   * @param offset in the form of libfaketime, such as {@code -5m}
   */
  public static void setProcessClock(String offset) {
    try {
      Files.createDirectories(offsetFile().getParent());
      Files.move(
          Files.writeString(offsetFile().resolveSibling("new"), offset),
          offsetFile(),
          StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path offsetFile() {
    return TestPaths.directory("faketime").resolve("offset");
  }

  private static OwnServer start() {
    try {
      collector = new Collector();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    setProcessClock("+0");
    return OwnServer.builder()
        .script("91-traces")
        .environment("RESTANTE_OTLP_ENDPOINT", collector.endpoint())
        .property("otel.bsp.schedule.delay", "200")
        .environment("RESTANTE_PUSH_ALLOWED_HOSTS", "127.0.0.1")
        .script("reactive-messaging")
        .environment("LD_PRELOAD", FAKETIME)
        .environment("FAKETIME_TIMESTAMP_FILE", offsetFile().toString())
        .environment("FAKETIME_CACHE_DURATION", "1")
        .environment("FAKETIME_DONT_FAKE_MONOTONIC", "1")
        // With this fix of libfaketime, timed waits of the JVM return at once.
        .environment("FAKETIME_FORCE_MONOTONIC_FIX", "0")
        .start();
  }

  static void stop() {
    SERVER.stop();
    if (collector != null) {
      collector.close();
    }
  }
}
