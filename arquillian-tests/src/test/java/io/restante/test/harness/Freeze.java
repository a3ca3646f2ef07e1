package io.restante.test.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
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
    try {
      new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid + children)
          .start()
          .onExit()
          .join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
