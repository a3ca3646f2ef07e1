package io.restante.test.harness;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The action of Byteman rules that hold threads of {@link FaultServer}, and report them. */
public final class Hold {
  /** No rule sends this signal. */
  private static final String NEVER = "never";

  /** Holds the thread, and does not report it. */
  public static final String UNTIL_KILLED = "waitFor(\"" + NEVER + "\")";

  private final Path file;

  /**
   * @param directory where the server reports the held threads
   */
  public Hold(Path directory) {
    file = directory.resolve("held-" + FaultServer.rules().nextNumber() + ".txt");
  }

  /** Returns the text for the clause {@code DO} of a rule that holds until the server is killed. */
  public String action() {
    return until(NEVER);
  }

  /** Returns the text for a rule that holds until another rule calls {@code signalWake}. */
  public String until(String signal) {
    return "traceOpen(\"%1$s\", \"%1$s\"); traceln(\"%1$s\", \"held\"); waitFor(\"%2$s\")"
        .formatted(file, signal);
  }

  /** Returns the number of threads that were held so far. */
  public int threads() throws IOException {
    return Files.exists(file) ? Files.readAllLines(file).size() : 0;
  }

  public void awaitThreads(int number) {
    await(number + " held threads")
        .atMost(Duration.ofMinutes(1))
        .until(this::threads, n -> n == number);
  }
}
