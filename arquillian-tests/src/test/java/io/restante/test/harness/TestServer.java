package io.restante.test.harness;

import io.restante.server.Distribution;
import io.restante.server.EmbeddedMariaDb;
import io.restante.server.Ports;
import io.restante.server.WildFlyHome;
import io.restante.server.WildFlyServer;
import io.restante.test.proxy.TestCertificate;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

/**
 * The server that most tests share: one MariaDB and one WildFly with the EAR that Maven built. The
 * first call starts them, and they stop at the end of this JVM. Each test uses its own domains, so
 * that tests do not affect each other.
 *
 * <p>The database counts which rows are read ({@link RowsRead}). There are no rate limits, unless a
 * test sets some. Webhooks may call 127.0.0.1. A test that moves the clock must reset it, because
 * the clock is the same for all tests.
 */
public final class TestServer {

  private static final String ADMIN_TOKEN = "rst_" + Secrets.random();
  private static final int AMQP_PORT = Ports.free();
  private static final int AMQP_TLS_PORT = Ports.free();
  private static final TestCertificate CERTIFICATE = createCertificate();
  private static final WildFlyServer SERVER;
  private static final EmbeddedMariaDb DATABASE;
  private static final ServerClock CLOCK;
  private static final Management MANAGEMENT;
  private static final SystemProperties PROPERTIES;

  static {
    DATABASE =
        TestDatabase.in(TestPaths.directory("shared/mariadb")).option("--userstat=1").build();
    SERVER =
        TestNode.in(
                WildFlyHome.of(Distribution.current()),
                TestPaths.directory("shared/wildfly"),
                DATABASE,
                ADMIN_TOKEN,
                keyFile())
            .environment("RESTANTE_WEBHOOK_ALLOWED_HOSTS", "127.0.0.1")
            .environment("RESTANTE_PUSH_ALLOWED_HOSTS", "127.0.0.1")
            .property("restante.amqp.port", Integer.toString(AMQP_PORT))
            .property("restante.amqp.tls.port", Integer.toString(AMQP_TLS_PORT))
            .property("restante.tls.keystore", CERTIFICATE.keystore().toString())
            .property("restante.tls.password", TestCertificate.PASSWORD)
            .build();
    MANAGEMENT = new Management(SERVER);
    PROPERTIES = new SystemProperties(MANAGEMENT);
    CLOCK = new ServerClock(PROPERTIES);
  }

  private TestServer() {}

  /** Starts the server unless it runs. Most other methods call this method themselves. */
  public static synchronized void start() {
    if (!SERVER.isRunning()) {
      StopAtExit.register(TestServer::stop);
      DATABASE.start();
      SERVER.start().awaitReady();
    }
  }

  /** Returns {@code http://localhost:PORT/restante/}, with a slash at the end. */
  public static URI rootUri() {
    start();
    return SERVER.rootUri();
  }

  /** Returns {@code http://localhost:PORT/restante/v1}, without a slash at the end. */
  public static URI baseUri() {
    return rootUri().resolve("v1");
  }

  /** Returns the port for AMQP over TCP. All test servers have AMQP over WebSocket. */
  public static int amqpPort() {
    start();
    return AMQP_PORT;
  }

  public static int amqpTlsPort() {
    start();
    return AMQP_TLS_PORT;
  }

  /** Returns the certificate of AMQP over TLS, for the host {@code localhost}. */
  public static TestCertificate certificate() {
    return CERTIFICATE;
  }

  public static Path keyFile() {
    return TestPaths.directory("shared/keys.json");
  }

  /** Returns the token of an administrator of the whole instance. */
  public static String adminToken() {
    return ADMIN_TOKEN;
  }

  /** Returns the database, for its address and its user. */
  public static EmbeddedMariaDb database() {
    start();
    return DATABASE;
  }

  /** Opens a connection to the database as the user of the server. The caller must close it. */
  public static Connection openDatabase() throws SQLException {
    start();
    return DATABASE.connect();
  }

  /** Writes the whole database to a file, with {@code mariadb-dump}. */
  public static void dumpDatabase(Path file) {
    start();
    DATABASE.dumpTo(file);
  }

  /** Returns the management interface of the server. */
  public static Management management() {
    start();
    return MANAGEMENT;
  }

  /** Sets the clock of the server. It continues from this instant. */
  public static void moveClockTo(Instant instant) {
    start();
    CLOCK.setOffset(Duration.between(Instant.now(), instant));
  }

  /** Moves the clock of the server forward. */
  public static void advanceClock(Duration duration) {
    start();
    CLOCK.setOffset(CLOCK.offset().plus(duration));
  }

  /**
   * Sets the clock of the server to the time of the machine. The server keeps the result of its
   * readiness check for a second. This second passes, so that the next test finds it ready.
   */
  public static void resetClock() {
    if (!CLOCK.offset().isZero()) {
      CLOCK.setOffset(Duration.ZERO);
      CLOCK.pass(Duration.ofSeconds(1));
    }
  }

  /**
   * Lets time pass for rate limits, and for files and settings that the server reads again. The
   * clock does not change. This cannot be undone.
   */
  public static void passTime(Duration time) {
    start();
    CLOCK.pass(time);
  }

  /**
   * Returns the settings that a test can change while the server runs. They affect all tests until
   * they are closed.
   */
  public static LiveSettings settings() {
    start();
    return new LiveSettings(PROPERTIES, TestServer::passTime);
  }

  /** Returns the present time of the server. */
  public static Instant now() {
    return Instant.now().plus(CLOCK.offset());
  }

  /**
   * Returns the process, for its log, ports and pid. A test must not stop it, but can stop an
   * {@link OwnServer}.
   */
  public static WildFlyServer process() {
    return SERVER;
  }

  private static TestCertificate createCertificate() {
    try {
      Path parent = Files.createDirectories(TestPaths.directory("shared"));
      return TestCertificate.valid(Files.createTempDirectory(parent, "tls"), "localhost");
    } catch (Exception failure) {
      throw new IllegalStateException("Cannot create a certificate", failure);
    }
  }

  private static void stop() {
    MANAGEMENT.close();
    if (Failures.any()) {
      SERVER.kill();
      DATABASE.kill();
    } else {
      SERVER.delete();
      DATABASE.delete();
    }
  }
}
