package io.restante.test.harness;

import java.util.stream.Collectors;

/** Freezes a server of the test with its child processes. Its connections stay open. */
public final class Freeze {
  private Freeze() {}

  public static void during(long pid, Runnable outage) {
    signal("STOP", pid);
    try {
      outage.run();
    } finally {
      signal("CONT", pid);
    }
  }

  private static void signal(String name, long pid) {
    String children =
        ProcessHandle.of(pid)
            .orElseThrow()
            .descendants()
            .map(child -> " " + child.pid())
            .collect(Collectors.joining());
    // A child may have ended since, so the exit code says nothing.
    Program.of("sh", "-c", "kill -" + name + " " + pid + children).start().awaitEnd();
  }
}
