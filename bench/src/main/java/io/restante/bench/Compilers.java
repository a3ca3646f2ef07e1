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
public final class Compilers {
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
        .flatMap(process -> threads(process.pid()).stream())
        .forEach(
            thread -> {
              String stat = read(thread, "stat");
              if (isCompiler(stat)) {
                // After the name, the 12th and 13th fields are the times of user and system.
                String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
                ticks.put(thread, Long.parseLong(fields[11]) + Long.parseLong(fields[12]));
              }
            });
    return ticks;
  }

  /** Returns the processor time of each thread of a process that is no compiler, in nanoseconds. */
  public static Map<Path, Long> nanosOfOtherThreads(long pid) {
    Map<Path, Long> nanos = new HashMap<>();
    for (Path thread : threads(pid)) {
      String times = read(thread, "schedstat");
      if (!times.isEmpty() && !isCompiler(read(thread, "stat"))) {
        nanos.put(thread, Long.parseLong(times.substring(0, times.indexOf(' '))));
      }
    }
    return nanos;
  }

  private static boolean isCompiler(String stat) {
    return stat.contains(" CompilerThre)");
  }

  private static List<Path> threads(long pid) {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid, "task"))) {
      return threads.toList();
    } catch (IOException | UncheckedIOException endedOrNoLinux) {
      return List.of();
    }
  }

  private static String read(Path thread, String file) {
    try {
      return Files.readString(thread.resolve(file));
    } catch (IOException ended) {
      return "";
    }
  }
}
