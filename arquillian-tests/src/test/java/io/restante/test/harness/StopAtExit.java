package io.restante.test.harness;

/** Shutdown hooks that stop servers at the end of this JVM, also if the tests are interrupted. */
public final class StopAtExit {

  private StopAtExit() {}

  public static void register(Runnable stop) {
    Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop-test-server"));
  }
}
