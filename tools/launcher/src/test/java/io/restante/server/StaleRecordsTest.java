package io.restante.server;

import static io.restante.server.RedoLogReplay.Outcome.BAD_IN_DOUBT;
import static io.restante.server.RedoLogReplay.Outcome.GOOD;
import static io.restante.server.RedoLogReplay.Outcome.GOOD_IN_DOUBT;
import static io.restante.server.RedoLogReplay.Outcome.GOOD_WITHOUT_ZERO;
import static io.restante.server.RedoLogReplay.Outcome.LOSS;
import static io.restante.server.RedoLogReplay.Outcome.MISSED;
import static io.restante.server.RedoLogReplay.Outcome.REPAIRED;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the rule on random logs of several laps. Most records have a multiple of 8 bytes, so their
 * bounds often meet each other and those of the sectors, which is rare in a real log.
 */
@Tag("thorough")
class StaleRecordsTest {
  private static final int CAPACITY = 32 * RedoLog.BLOCK;
  private static final int WRITES = 2000;

  @ParameterizedTest
  @CsvSource({"512, false", "1024, true", "4096, false", "4096, true"})
  void eachStaleRecordIsCutAndNoOtherLogIsChanged(int block, boolean encrypted) {
    RedoLogReplay replay = randomLog(block, encrypted, 0, false);

    assertThat(replay.kills()).containsOnlyKeys(GOOD, GOOD_WITHOUT_ZERO, REPAIRED);
    assertThat(replay.powerCuts(new Random(block)))
        .containsKey(REPAIRED)
        .doesNotContainKeys(LOSS, MISSED, GOOD_IN_DOUBT);
  }

  @ParameterizedTest
  @CsvSource({"512", "4096"})
  void staleRecordBetweenTheRecordsOfTwoThreadsIsCutOrInDoubt(int block) {
    Map<RedoLogReplay.Outcome, Integer> kills = randomLog(block, false, 0, true).kills();

    assertThat(kills).doesNotContainKeys(LOSS, MISSED, GOOD_IN_DOUBT);
    assertThat(kills.getOrDefault(BAD_IN_DOUBT, 0)).isLessThan(kills.get(REPAIRED) / 10);
  }

  @ParameterizedTest
  @CsvSource({"512", "4096"})
  void repeatedRecordsAreNotTakenForStaleOnes(int block) {
    RedoLogReplay replay = randomLog(block, false, 0.2, false);

    assertThat(replay.kills()).containsKey(REPAIRED).doesNotContainKeys(LOSS, MISSED);
    assertThat(replay.powerCuts(new Random(block))).doesNotContainKeys(LOSS, MISSED);
  }

  @Test
  void randomDamageNeverFailsTheSearchOrMovesTheEndForward() {
    LogWriterModel model = new LogWriterModel(512, CAPACITY, false);
    Random random = new Random(1);
    while (model.position() < 20_000) {
      model.append(model.record(24 + random.nextInt(300), random.nextLong()));
      model.write();
    }
    for (int i = 0; i < 200; i++) {
      byte[] file = model.file();
      int damaged = random.nextInt((int) model.position());
      file[RedoLog.RING + damaged] ^= (byte) (1 + random.nextInt(255));

      assertThat(StaleRecords.find(new RedoLog(MemorySegment.ofArray(file)), 0).position())
          .isBetween(damaged - 324L, (long) damaged);
    }
  }

  /**
   * @param repeated the share of the records that have one of a few contents
   * @param gaps true if a racing thread can be slower than the next one
   */
  private static RedoLogReplay randomLog(
      int block, boolean encrypted, double repeated, boolean gaps) {
    Random random = new Random(block);
    LogWriterModel model = new LogWriterModel(block, CAPACITY, encrypted);
    for (int i = 0; i < WRITES; i++) {
      records(model, random, 1 + random.nextInt(3), repeated).forEach(model::append);
      if (random.nextInt(200) == 0) {
        model.append(model.record(8 * (3 + random.nextInt(3000)), random.nextLong()));
      }
      if (random.nextInt(500) == 0) {
        model.append(model.record(24 + random.nextInt(8), random.nextLong()));
      }
      model.write(
          records(model, random, random.nextInt(4), repeated), gaps ? random.nextInt(3) : -1);
    }
    assertThat(model.position()).isGreaterThan(2L * CAPACITY);
    return model.replay();
  }

  private static List<byte[]> records(
      LogWriterModel model, Random random, int count, double repeated) {
    return Stream.generate(
            () ->
                random.nextDouble() < repeated
                    ? model.record(32, random.nextInt(4))
                    : model.record(8 * (3 + random.nextInt(8)), random.nextLong()))
        .limit(count)
        .toList();
  }
}
