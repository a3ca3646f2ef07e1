package io.restante.test.harness;

import java.sql.SQLException;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Two nodes on one database. The classes that are annotated with {@link OnTwoNodes} share them, one
 * after another. The first one starts them, and they stop after the last one.
 *
 * <p>The database isolates snapshots, as MariaDB 11.6.2 and newer do by default: a transaction that
 * locks a row which changed since its snapshot fails with error 1020. A time to live of one second
 * is allowed, so that tests see envelopes expire. Webhooks and pushes may call loopback.
 */
public final class TwoNodes {

  private static final SharedServer SERVER = new SharedServer(TwoNodes::start);

  private TwoNodes() {}

  /**
   * Returns the nodes. Starts the processes that do not run, and waits until both nodes are ready.
   */
  public static OwnServer running() {
    return SERVER.running();
  }

  private static OwnServer start() {
    return OwnServer.builder()
        .nodes(2)
        .databaseOption("--innodb-snapshot-isolation=ON")
        .property("restante.mailbox.ttl.minimum", "PT1S")
        .environment("RESTANTE_WEBHOOK_ALLOWED_HOSTS", "127.0.0.1")
        .environment("RESTANTE_PUSH_ALLOWED_HOSTS", "127.0.0.1")
        .start();
  }

  static void stop() {
    SERVER.stop();
  }

  /** The extension that provides every test with two running nodes, also after a failed test. */
  static final class Ready implements BeforeAllCallback, BeforeEachCallback {

    @Override
    public void beforeAll(ExtensionContext context) throws SQLException {
      Dispatch.reset(running());
    }

    @Override
    public void beforeEach(ExtensionContext context) throws SQLException {
      Dispatch.reset(running());
    }
  }
}
