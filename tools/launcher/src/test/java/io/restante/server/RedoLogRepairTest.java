package io.restante.server;

import static io.restante.server.RedoLog.BLOCK;
import static io.restante.server.RedoLog.RING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedoLogRepairTest {
  private static final int RECORD = 64;

  /** The first stale record of {@link #badLog}: the third of the fourth block. */
  private static final int STALE = 3 * BLOCK + 2 * RECORD;

  @TempDir private Path data;

  @BeforeEach
  void createServerFiles() throws IOException {
    Files.createFile(data.resolve("aria_log_control"));
    Files.createFile(data.resolve("ibdata1"));
  }

  @Test
  void staleRecordsAreCutWithOneZeroAndTheBlockIsKept() throws IOException {
    byte[] log = badLog(false);
    Files.write(file(), log);

    assertThat(repair().repaired()).isTrue();

    long lsn = LogWriterModel.FIRST_LSN + STALE;
    Path copy = data.resolve("restante-redo-lsn-%d-offset-%d".formatted(lsn, RING + 3 * BLOCK));
    assertThat(copy).hasBinaryContent(Arrays.copyOfRange(log, RING + 3 * BLOCK, RING + 4 * BLOCK));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)))
        .isEqualTo("rw-------");
    log[RING + STALE] = 0;
    assertThat(file()).hasBinaryContent(log);
    assertThat(repair().message()).endsWith("is intact, and ends at LSN " + lsn);
  }

  @Test
  void searchBeginsAtTheLaterOfTheValidCheckpoints() throws IOException {
    byte[] log = badLog(false);
    Arrays.fill(log, RING, RING + RECORD, (byte) 0);
    LogWriterModel.putCheckpoint(log, 2, RECORD);
    Files.write(file(), log);
    assertThat(repair().repaired()).isTrue();

    log[2 * BLOCK + 20] = 1;
    Files.write(file(), log);
    assertInDoubt("may be damaged from LSN " + LogWriterModel.FIRST_LSN);
  }

  @Test
  void repeatedRecordsAreInDoubtUntilTheOperatorAcceptsThisLog() throws IOException {
    byte[] log = badLog(true);
    Files.write(file(), log);

    String message = catchThrowable(this::repair).getMessage();
    Files.createFile(Path.of(message.replaceFirst("(?s).*touch '(.*?)'.*", "$1")));

    assertThat(repair().message()).contains("is in doubt", "accepts this");
    assertThat(file()).hasBinaryContent(log);
    log[0]++;
    Files.write(file(), log);
    assertInDoubt("its format is unknown");
  }

  @Test
  void logWithADamagedHeaderIsInDoubt() throws IOException {
    byte[] log = badLog(false);
    log[20]++;
    Files.write(file(), log);

    assertInDoubt("no valid checkpoint");
  }

  @Test
  void logIsNotChangedWithoutTheFileThatAServerLocks() throws IOException {
    Files.write(file(), badLog(false));
    Files.delete(data.resolve("aria_log_control"));

    assertInDoubt("without aria_log_control");
  }

  @Test
  void newOrRestoredDatabaseNeedsNoRepair(@TempDir Path empty) throws IOException {
    assertThat(new RedoLogRepair(empty, empty).run().repaired()).isFalse();
    for (int size : List.of(0, RING + 16)) {
      Files.write(file(), new byte[size]);
      assertThat(repair().repaired()).isFalse();
    }
  }

  @Test
  void logInAnotherDirectoryMustBeNamed(@TempDir Path logs) throws IOException {
    Files.write(logs.resolve("ib_logfile0"), badLog(false));
    Path missing = data.resolve("missing");

    assertThatIllegalArgumentException()
        .isThrownBy(this::repair)
        .withMessageContaining("innodb_log_group_home_dir");
    assertThatIllegalArgumentException().isThrownBy(new RedoLogRepair(missing, missing)::run);
    assertThat(new RedoLogRepair(data, logs).run().repaired()).isTrue();
  }

  @Test
  @Tag("thorough")
  void commandHasAnExitCodeForDoubt(@TempDir Path work) throws IOException {
    Files.write(file(), badLog(false));
    assertThat(exitCode(work, data.toString())).isZero();
    assertThat(work.resolve("output")).content().contains("Cut stale records off");

    Files.write(file(), badLog(true));
    assertThat(exitCode(work, data.toString())).isEqualTo(3);
    assertThat(work.resolve("output")).content().contains("Nothing was changed", "touch '");

    assertThat(exitCode(work)).isEqualTo(2);
  }

  /** Returns a log whose fourth block has one confirmed and one racing record. */
  private static byte[] badLog(boolean repeating) {
    LogWriterModel model = new LogWriterModel(BLOCK, 8 * BLOCK, false);
    int number = 0;
    while (model.position() < 3 * BLOCK) {
      model.append(model.record(RECORD, repeating ? number++ % 2 : number++));
      model.write();
    }
    model.append(model.record(RECORD, -1));
    model.write(List.of(model.record(RECORD, -2)), -1);
    return model.file();
  }

  private void assertInDoubt(String reason) throws IOException {
    byte[] before = Files.readAllBytes(file());
    assertThatExceptionOfType(RedoLogRepair.InDoubtException.class)
        .isThrownBy(this::repair)
        .withMessageContaining(reason);
    assertThat(file()).hasBinaryContent(before);
  }

  private static int exitCode(Path work, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Launcher.class.getName(), "repair-redo-log"));
    command.addAll(List.of(arguments));
    ServerProcess process =
        ServerProcess.start("restante", work.resolve("output"), command, work, Map.of());
    assertThat(process.endsWithin(Duration.ofMinutes(1))).isTrue();
    return process.exitCode();
  }

  private RedoLogRepair.Result repair() {
    return new RedoLogRepair(data, data).run();
  }

  private Path file() {
    return data.resolve("ib_logfile0");
  }
}
