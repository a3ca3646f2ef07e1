package io.restante.bench.fleet;

import io.restante.bench.BenchForm;
import io.restante.bench.Figures;
import io.restante.bench.PeerProcess;
import io.restante.bench.Servers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Measurements of a node and its database without requests. */
record IdleCosts(Servers servers, Figures figures, Path directory) {
  private static final Duration SETTLE = Duration.ofSeconds(BenchForm.number("bench.settle", 120));
  private static final Duration WINDOW = Duration.ofSeconds(BenchForm.number("bench.window", 60));

  /** Leaves time for the work that follows a load. */
  void settle() {
    Await.during(SETTLE);
  }

  void measure(String name) {
    StatementRunner sql = new StatementRunner(servers.database());
    long statements = sql.status("QUESTIONS");
    long rows = sql.status("ROWS_READ");
    Servers.Cpu before = servers.cpu();
    long start = System.nanoTime();
    Await.during(WINDOW);
    Servers.Cpu cpu = servers.cpu().since(before);
    double seconds = (System.nanoTime() - start) / 1e9;
    figures.add(name + ".millicoresServer", cpu.server().toMillis() / seconds);
    figures.add(name + ".millicoresDatabase", cpu.database().toMillis() / seconds);
    figures.add(name + ".statementsPerSecond", (sql.status("QUESTIONS") - statements) / seconds);
    figures.add(name + ".rowsPerSecond", (sql.status("ROWS_READ") - rows) / seconds);
    figures.print(name + ".");
  }

  /** Returns the bytes of the node's live objects, after a full garbage collection. */
  long heapBytes(String name) {
    Path histogram = directory.resolve(name + ".heap.txt");
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String pid = Long.toString(servers.wildFly().pid());
    PeerProcess.start("jcmd", histogram, new ProcessBuilder(jcmd, pid, "GC.class_histogram"))
        .awaitEnd();
    try {
      String text = Files.readString(histogram).strip();
      return Long.parseLong(text.substring(text.lastIndexOf(' ') + 1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
