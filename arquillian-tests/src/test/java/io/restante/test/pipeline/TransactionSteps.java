package io.restante.test.pipeline;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Hold;
import io.restante.test.harness.ServerRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The steps of one transaction of a running server: its statements, the commit, and the return from
 * the commit.
 *
 * <p>Byteman writes each step to a file when the transaction reaches it. At a chosen step, it can
 * end the JVM before the step runs, as {@code kill -9} does. Then the last line of the file is this
 * step.
 */
final class TransactionSteps {

  /** The step at which everything is written, but nothing is committed. */
  static final String COMMIT = "commit";

  /** The last step. The transaction is committed, but not answered. */
  static final String COMMITTED = "committed";

  private static final int NONE = 0;
  private static final String KILL_SERVER = "killJVM()";

  /** Leaves out the loads of caches. An entry may be evicted at any time, so their steps vary. */
  private static final String NOT_OF_CACHE = "!callerEquals(\"TrackedCache.get\", true, 1000)";

  private static final String FIRST =
      """
      RULE transaction begins %1$d
      CLASS %2$s
      METHOD %3$s
      AT ENTRY
      IF %4$s AND incrementCounter("transactions %1$d") == 1
      DO traceOpen("steps %1$d", "%5$s"); flag("%1$d " + Thread.currentThread().getName())
      ENDRULE
      """;

  private static final String SKIP =
      """

      RULE skip %1$d of %2$s %3$s
      CLASS %2$s
      METHOD %3$s
      AT ENTRY
      IF TRUE
      DO return
      ENDRULE
      """;

  private static final String STEP =
      """

      RULE step %1$d at %3$s of %2$s %4$s
      CLASS %2$s
      METHOD %3$s
      AT %4$s
      IF flagged("%1$d " + Thread.currentThread().getName())
          AND %7$s
          AND traceln("steps %1$d", %5$s)
          AND incrementCounter("steps %1$d") == %6$d
      DO %8$s
      ENDRULE
      """;

  private static final String LAST =
      """

      RULE transaction ends %1$d
      CLASS org.mariadb.jdbc.Connection
      METHOD commit()
      AT EXIT
      IF flagged("%1$d " + Thread.currentThread().getName())
          AND clear("%1$d " + Thread.currentThread().getName())
          AND traceln("steps %1$d", "committed")
          AND incrementCounter("steps %1$d") == %2$d
      DO %3$s
      ENDRULE
      """;

  private final ServerRules rules = FaultServer.rules();
  private final Path directory;
  private int number;

  /**
   * @param directory where the files are written
   */
  TransactionSteps(Path directory) {
    this.directory = directory;
  }

  /**
   * The first transaction that a method begins.
   *
   * @param condition selects a call of the method, in the language of Byteman
   * @param skipped methods of the server that do nothing during the recording
   */
  record Beginning(String type, String method, String condition, List<Skipped> skipped) {
    Beginning(String type, String method, String condition) {
      this(type, method, condition, List.of());
    }
  }

  /** A method without a result, whose thread could do the work before the recorded thread does. */
  record Skipped(String type, String method) {}

  /** Records the steps of the next such transaction. */
  void watch(Beginning beginning) {
    killAt(beginning, NONE);
  }

  /** Records the steps, and ends the server at the given one, counted from 1. */
  void killAt(Beginning beginning, int step) {
    doAt(beginning, step, KILL_SERVER);
  }

  /** Records the steps, and holds the thread at the given one until the server is killed. */
  void holdAt(Beginning beginning, int step) {
    doAt(beginning, step, Hold.UNTIL_KILLED);
  }

  /** Records the steps, and kills another process at the given one. */
  void killAt(Beginning beginning, int step, long pid) {
    doAt(beginning, step, "Runtime.getRuntime().exec(\"kill -9 " + pid + "\").waitFor()");
  }

  /** Records the steps, and closes the connection to the database at the given one. */
  void disconnectAt(Beginning beginning, int step) {
    doAt(beginning, step, "$0.getConnection().close()", "$0.close()");
  }

  private void doAt(Beginning beginning, int step, String action) {
    doAt(beginning, step, action, action);
  }

  private void doAt(Beginning beginning, int step, String atStatement, String atCommit) {
    number = rules.nextNumber();
    StringBuilder text =
        new StringBuilder(
            FIRST.formatted(
                number, beginning.type(), beginning.method(), beginning.condition(), file()));
    for (Skipped skipped : beginning.skipped()) {
      text.append(SKIP.formatted(number, skipped.type(), skipped.method()));
    }
    for (String method : List.of("executeQuery()", "executeUpdate()", "executeBatch()")) {
      text.append(
          STEP.formatted(
              number,
              "^org.mariadb.jdbc.BasePreparedStatement",
              method,
              "ENTRY",
              "$0.sql.replaceAll(\"[^!-~]+\", \" \")",
              step,
              NOT_OF_CACHE,
              atStatement));
    }
    text.append(
        STEP.formatted(
            number,
            "org.mariadb.jdbc.Connection",
            "commit()",
            "ENTRY",
            '"' + COMMIT + '"',
            step,
            "TRUE",
            atCommit));
    text.append(LAST.formatted(number, step, atCommit));
    rules.add(text.toString());
  }

  /** Returns the steps that the transaction has reached. */
  List<String> seen() {
    try {
      return Files.exists(file()) ? Files.readAllLines(file()) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the recording. The server continues. */
  void end() {
    rules.removeAll();
  }

  private Path file() {
    return directory.resolve("steps-" + number + ".txt");
  }
}
