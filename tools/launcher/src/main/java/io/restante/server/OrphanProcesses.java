package io.restante.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The processes that an earlier run left behind because its launcher was killed. They are
 * recognized by the argument that names the data directory. A process id is no proof, because the
 * operating system reuses the ids.
 */
final class OrphanProcesses {

  private static final Duration GRACE = Duration.ofSeconds(20);

  private OrphanProcesses() {}

  /**
   * Stops the processes with the argument, and kills those that have not ended after a while.
   * Returns their number.
   */
  static int stop(String argument) {
    List<ProcessHandle> found = find(argument);
    found.forEach(ProcessHandle::destroy);
    for (ProcessHandle process : found) {
      if (!Waiting.until(GRACE, () -> !hasArgument(process, argument))) {
        process.destroyForcibly();
        Waiting.until(GRACE, () -> !hasArgument(process, argument));
      }
    }
    return found.size();
  }

  static List<ProcessHandle> find(String argument) {
    return ProcessHandle.allProcesses().filter(p -> hasArgument(p, argument)).toList();
  }

  private static boolean hasArgument(ProcessHandle process, String argument) {
    return arguments(process).contains(argument);
  }

  /**
   * Returns the arguments of a process. There are none if the process has ended, even if its parent
   * has not collected it yet.
   */
  private static List<String> arguments(ProcessHandle process) {
    Path commandLine = Path.of("/proc", Long.toString(process.pid()), "cmdline");
    if (!Files.isDirectory(Path.of("/proc/self"))) {
      return process.info().arguments().map(List::of).orElse(List.of());
    }
    try {
      // ProcessHandle reads at most a memory page of the command line. Servers have longer ones.
      String text = new String(Files.readAllBytes(commandLine), StandardCharsets.UTF_8);
      return List.of(text.split("\0", -1));
    } catch (IOException e) {
      return List.of();
    }
  }
}
