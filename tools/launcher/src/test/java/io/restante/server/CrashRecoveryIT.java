package io.restante.server;

import static io.restante.server.EmbeddedMariaDbIT.execute;
import static io.restante.server.EmbeddedMariaDbIT.query;
import static io.restante.server.RedoLogReplay.Outcome.GOOD;
import static io.restante.server.RedoLogReplay.Outcome.LOSS;
import static io.restante.server.RedoLogReplay.Outcome.MISSED;
import static io.restante.server.RedoLogReplay.Outcome.NEEDLESS_CUT;
import static io.restante.server.RedoLogReplay.Outcome.REPAIRED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the embedded and the installed MariaDB on a {@link RacingDisk}. Each first records more than
 * a lap of its log for a {@link RedoLogReplay}, and then crashes five times at a bad write.
 */
@Tag("system")
class CrashRecoveryIT {
  private static final int CLIENTS = 3;
  private static final int RECORDED_COMMITS = 1000;
  private static final int CRASHES = 5;
  private static final int COMMITS_UNTIL_CRASH = 50_000;

  @TempDir private Path directory;
  private RacingDisk disk;
  private EmbeddedMariaDb database;

  /** The number of each client's last confirmed commit. */
  private final int[] confirmed = new int[CLIENTS];

  @AfterEach
  void kill() {
    if (database != null) {
      database.kill();
    }
  }

  @ParameterizedTest
  @CsvSource({"embedded, 4096", "embedded, 512", "installed, 4096", "installed, 512"})
  void crashesAtBadWritesRecoverWholeAndNoGoodLogIsChanged(String programs, int block)
      throws Exception {
    disk = new RacingDisk(directory);
    EmbeddedMariaDb.Builder builder =
        EmbeddedMariaDb.in(directory.resolve("db"))
            .bufferPool("32M")
            .option("--innodb-log-write-ahead-size=" + block)
            .environment(disk.environment());
    database = (programs.equals("installed") ? builder.installed() : builder).start();
    assertThat(query(database, "SELECT @@innodb_log_write_ahead_size")).isEqualTo("" + block);
    assertThatIllegalStateException()
        .isThrownBy(new RedoLogRepair(data(), data())::run)
        .withMessageContaining("MariaDB is running");
    createTables();

    RedoLogReplay replay = recordALap();
    Map<RedoLogReplay.Outcome, Integer> kills = replay.kills();
    Map<RedoLogReplay.Outcome, Integer> powerCuts = replay.powerCuts(new Random(block));
    System.out.printf("%s, %d: kills %s, power cuts %s%n", programs, block, kills, powerCuts);
    // With small blocks, a recording may have no bad write.
    assertThat(kills)
        .containsKey(block == RedoLog.BLOCK ? REPAIRED : GOOD)
        .doesNotContainKeys(LOSS, MISSED, NEEDLESS_CUT);
    assertThat(powerCuts).containsKey(GOOD).doesNotContainKeys(LOSS, MISSED, NEEDLESS_CUT);

    database.start();
    for (int i = 0; i < CRASHES; i++) {
      crashAndRecover();
    }
  }

  private void createTables() throws SQLException {
    execute(database, "CREATE TABLE counter (client INT PRIMARY KEY, n INT NOT NULL)");
    execute(database, "CREATE TABLE letter (client INT, n INT, PRIMARY KEY (client, n))");
    execute(database, "CREATE TABLE filler (body LONGBLOB)");
    execute(database, "INSERT INTO counter SELECT seq, 0 FROM seq_0_to_" + (CLIENTS - 1));
  }

  /** Fills the log nearly to its end, so that the commits run before and after the wrap. */
  private RedoLogReplay recordALap() throws Exception {
    database.stop();
    byte[] initial = Files.readAllBytes(logFile());
    RedoLog log = new RedoLog(MemorySegment.ofArray(initial));
    disk.record();
    database.start();
    long wrap = log.lsn(log.endOfLap(0));
    for (long left = wrap - lsn(); left > 400_000; left = wrap - lsn()) {
      execute(database, "INSERT INTO filler VALUES (REPEAT(UUID(), %d))".formatted(left / 100));
    }
    commit(RECORDED_COMMITS);
    assertThat(lsn()).as("LSN after the commits").isGreaterThan(wrap);
    database.stop();
    return new RedoLogReplay(
        initial, log.checkpoint().orElseThrow(), disk.takeWrites(log.endOfLap(0)));
  }

  private void crashAndRecover() throws Exception {
    disk.crashAtBadWrite();
    commit(COMMITS_UNTIL_CRASH);
    assertThat(Waiting.until(Duration.ofSeconds(30), () -> !database.isRunning()))
        .as("the server has crashed at a bad write")
        .isTrue();
    RacingDisk.Crash crash = disk.takeCrash();
    RedoLog log = new RedoLog(MemorySegment.ofArray(Files.readAllBytes(logFile())));

    database.start();

    Matcher end =
        Pattern.compile("End of log at LSN=(\\d+)").matcher(Files.readString(database.log()));
    assertThat(end.find()).as("MariaDB has recovered").isTrue();
    assertThat(log.offset(Long.parseLong(end.group(1)) - log.lsn(0)))
        .as("the end of the recovered log")
        .isBetween(crash.lostZero(), crash.firstStale());
    assertTablesAreWhole();
  }

  private void assertTablesAreWhole() throws SQLException {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement();
        ResultSet checks = statement.executeQuery("CHECK TABLE counter, letter")) {
      while (checks.next()) {
        assertThat(checks.getString("Msg_text")).isEqualTo("OK");
      }
    }
    for (int client = 0; client < CLIENTS; client++) {
      // The locking read waits for the rollback of the client's last transaction.
      String own = " WHERE client = " + client + " FOR UPDATE";
      int counted = Integer.parseInt(query(database, "SELECT n FROM counter" + own));
      assertThat(counted).isBetween(confirmed[client], confirmed[client] + 1);
      assertThat(query(database, "SELECT CONCAT_WS(' ', COUNT(*), MAX(n)) FROM letter" + own))
          .isEqualTo(counted + " " + counted);
      confirmed[client] = counted;
    }
  }

  /** Lets each client commit so often, or until the server crashes. */
  private void commit(int times) throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      List<Future<?>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        int client = i;
        clients.add(threads.submit(() -> commitAs(client, times)));
      }
      for (Future<?> client : clients) {
        client.get();
      }
    }
  }

  private void commitAs(int client, int times) {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      for (int i = 0; i < times; i++) {
        statement.execute("UPDATE counter SET n = n + 1 WHERE client = " + client);
        statement.execute(
            "INSERT INTO letter VALUES (%d, %d)".formatted(client, confirmed[client] + 1));
        connection.commit();
        confirmed[client]++;
      }
    } catch (SQLException e) {
      assertThat(e.getSQLState()).as("state of a lost connection, in %s", e).startsWith("08");
    }
  }

  private long lsn() throws SQLException {
    return Long.parseLong(
        query(
            database,
            "SELECT variable_value FROM information_schema.global_status"
                + " WHERE variable_name = 'INNODB_LSN_CURRENT'"));
  }

  private Path data() {
    return directory.resolve("db/data");
  }

  private Path logFile() {
    return data().resolve("ib_logfile0");
  }
}
