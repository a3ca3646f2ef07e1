package io.restante.test.harness;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Puts the clock of {@link TestServer} back after each of its test classes. Otherwise a class that
 * forgets this would fail another one, and only in some orders.
 */
public final class ClockReset implements TestExecutionListener {

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (test.getSource().orElse(null) instanceof ClassSource source
        && source.getClassName().endsWith("IT")
        && ServerOrder.usesTestServer(source.getJavaClass())) {
      TestServer.resetClock();
    }
  }
}
