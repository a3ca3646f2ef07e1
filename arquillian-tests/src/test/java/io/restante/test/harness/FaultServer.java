package io.restante.test.harness;

import java.sql.SQLException;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The server for tests that kill it, make its database fail, or deploy it with other settings. The
 * classes that are annotated with {@link OnFaultServer} share it, one after another. The first one
 * starts it, and it stops after the last one.
 *
 * <p>Byteman runs inside the server, so that a test can make a chosen statement fail, or end the
 * process at a chosen place: see {@link #rules()} and {@link Faults}.
 */
public final class FaultServer {

  private static final ServerRules RULES = new ServerRules();
  private static final SharedServer SERVER = new SharedServer(FaultServer::start);

  private FaultServer() {}

  /** Returns the server. Starts the processes that do not run, and waits until it is ready. */
  public static OwnServer running() {
    return SERVER.running();
  }

  private static OwnServer start() {
    OwnServer.Builder builder = OwnServer.builder();
    RULES.environment().forEach(builder::environment);
    return builder
        .environment("RESTANTE_WEBHOOK_ALLOWED_HOSTS", "127.0.0.1")
        // Prepared transactions of a killed server are rolled back at once, not after 2 min.
        .property("RecoveryEnvironmentBean.periodicRecoveryPeriod", "1")
        .property("RecoveryEnvironmentBean.recoveryBackoffPeriod", "1")
        .property("JTAEnvironmentBean.orphanSafetyInterval", "1000")
        .start();
  }

  /** Returns the Byteman rules of the server. */
  public static ServerRules rules() {
    return RULES;
  }

  static void stop() {
    SERVER.stop();
  }

  /**
   * The extension that provides every test with a running server without rules, also after a failed
   * test.
   */
  static final class Ready implements BeforeAllCallback, BeforeEachCallback {

    @Override
    public void beforeAll(ExtensionContext context) throws SQLException {
      Dispatch.reset(running());
    }

    @Override
    public void beforeEach(ExtensionContext context) throws SQLException {
      Dispatch.reset(running());
      RULES.removeAll();
    }
  }
}
