package io.restante.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The JIT compilers of the benchmark and of all processes that it has started. Only Linux reports
 * their time. On other systems, they seem idle.
 */
final class Compilers {
  /**
   * The JVM option that gives the compiler of another system the same share of busy processors as
   * that of Restante. It does not change the compiled code.
   */
  static final String THREADS = "-XX:CICompilerCount=6";

  /** The share of one core above which compilers are busy. */
  private static final double BUSY = 0.15;

  private static final Duration TICK = Duration.ofMillis(10);

  private Compilers() {}

  /** Runs the work. Returns true if the compilers were busy during it. */
  static boolean areBusyDuring(Runnable work) {
    Map<Path, Long> before = ticks();
    long start = System.nanoTime();
    work.run();
    long nanos = System.nanoTime() - start;
    long used =
        ticks().entrySet().stream()
            .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
            .sum();
    return TICK.multipliedBy(used).toNanos() > BUSY * nanos;
  }

  /** Returns the processor time of each compiler thread. A JVM starts and ends such threads. */
  private static Map<Path, Long> ticks() {
    Map<Path, Long> ticks = new HashMap<>();
    Stream.concat(Stream.of(ProcessHandle.current()), ProcessHandle.current().descendants())
        .flatMap(process -> threads(process).stream())
        .forEach(
            thread -> {
              String stat = stat(thread);
              if (stat.contains(" CompilerThre)")) {
                // After the name, the 12th and 13th fields are the times of user and system.
                String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
                ticks.put(thread, Long.parseLong(fields[11]) + Long.parseLong(fields[12]));
              }
            });
    return ticks;
  }

  private static List<Path> threads(ProcessHandle process) {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid(), "task"))) {
      return threads.toList();
    } catch (IOException | UncheckedIOException endedOrNoLinux) {
      return List.of();
    }
  }

  private static String stat(Path thread) {
    try {
      return Files.readString(thread.resolve("stat"));
    } catch (IOException ended) {
      return "";
    }
  }
}
