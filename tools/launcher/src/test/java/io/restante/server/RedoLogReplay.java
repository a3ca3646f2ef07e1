package io.restante.server;

import static io.restante.server.RedoLog.BLOCK;
import static io.restante.server.RedoLog.RING;
import static io.restante.server.RedoLog.SECTOR;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Judges a redo log as a crash after each of its writes would leave it. The finished log says which
 * records were true, so the expected results do not depend on the rule of {@link StaleRecords}.
 */
final class RedoLogReplay {

  /**
   * @param position the position of the first byte, which counts the laps
   * @param racedAt the index of the lost zero, or the length if no thread has appended meanwhile
   */
  record Write(long position, byte[] bytes, int racedAt) {}

  enum Outcome {
    /** Recovery would apply only true records, and the log stays as it is. */
    GOOD,
    /** The same, although the zero was lost. */
    GOOD_WITHOUT_ZERO,
    /** The cut takes all stale records, and nothing that was confirmed. */
    REPAIRED,
    GOOD_IN_DOUBT,
    BAD_IN_DOUBT,
    /** The log of a good write is changed, although only behind the confirmed records. */
    NEEDLESS_CUT,
    /** The cut also takes flushed records that repeat earlier ones, which no commit does. */
    REPETITION_CUT,
    /** A stale record stays. */
    MISSED,
    /** A record that may have been confirmed is cut off. */
    LOSS
  }

  private static final int UNFLUSHED_WRITES = 3;

  private final byte[] initial;
  private final List<Write> writes;
  private final int capacity;
  private final byte[] truth;
  private final TreeSet<Long> bounds = new TreeSet<>();

  /**
   * @param initial the file before the first write
   * @param start the position of a record, which is not behind the first write's new records
   */
  RedoLogReplay(byte[] initial, long start, List<Write> writes) {
    this.initial = initial;
    this.writes = writes;
    capacity = initial.length - RING;
    truth = new byte[(int) writes.getLast().position() + writes.getLast().bytes().length];
    writes.forEach(
        w -> System.arraycopy(w.bytes(), 0, truth, (int) w.position(), w.bytes().length));
    byte[] file = initial.clone();
    RedoLog log = new RedoLog(MemorySegment.ofArray(file));
    bounds.add(start);
    // Only the blocks before that of the next write are finished.
    for (int i = 0; i < writes.size() - 1; i++) {
      apply(writes.get(i), file);
      long finished = writes.get(i + 1).position();
      for (long next = log.next(bounds.last()).orElse(Long.MAX_VALUE);
          next <= finished;
          next = log.next(next).orElse(Long.MAX_VALUE)) {
        bounds.add(next);
      }
    }
  }

  /** Returns the outcomes of a kill after each write. */
  Map<Outcome, Integer> kills() {
    Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    byte[] file = initial.clone();
    for (Write write : writes) {
      apply(write, file);
      if (isFinished(write)) {
        outcomes.merge(judge(file, write), 1, Integer::sum);
      }
    }
    return outcomes;
  }

  /** Returns the outcomes of a power cut after each write: each sector keeps any later version. */
  Map<Outcome, Integer> powerCuts(Random random) {
    Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    byte[] flushed = initial.clone();
    byte[] file = initial.clone();
    for (int i = 0; i + UNFLUSHED_WRITES < writes.size(); i++) {
      apply(writes.get(i), flushed);
      apply(writes.get(i), file);
      List<Write> unflushed = writes.subList(i + 1, i + 2 + random.nextInt(UNFLUSHED_WRITES));
      for (Write write : unflushed) {
        for (int at = 0; at < write.bytes().length; at += SECTOR) {
          if (random.nextBoolean()) {
            System.arraycopy(write.bytes(), at, file, offset(write) + at, SECTOR);
          }
        }
      }
      if (isFinished(writes.get(i)) && isFinished(unflushed.getLast())) {
        outcomes.merge(judge(file, writes.get(i), flushed), 1, Integer::sum);
      }
      for (Write write : unflushed) {
        System.arraycopy(flushed, offset(write), file, offset(write), write.bytes().length);
      }
    }
    return outcomes;
  }

  private Outcome judge(byte[] file, Write write) {
    return judge(file, write, file);
  }

  private Outcome judge(byte[] file, Write lastFlushed, byte[] flushed) {
    long checkpoint = bounds.lower(bounds.floor(lastFlushed.position() - BLOCK));
    long confirmed =
        bounds.floor(
            Math.min(
                firstFalseByte(flushed, checkpoint),
                lastFlushed.position() + lastFlushed.racedAt()));
    long trueEnd = bounds.floor(firstFalseByte(file, checkpoint));
    RedoLog log = new RedoLog(MemorySegment.ofArray(file));
    boolean bad = log.next(trueEnd).isPresent();
    StaleRecords.Finding finding = StaleRecords.find(log, checkpoint);
    long position = finding.position();
    return switch (finding.verdict()) {
      case IN_DOUBT -> bad ? Outcome.BAD_IN_DOUBT : Outcome.GOOD_IN_DOUBT;
      case INTACT, STALE -> {
        if (position > trueEnd) {
          yield Outcome.MISSED;
        }
        if (position < confirmed) {
          yield isRepetition(position, confirmed) ? Outcome.REPETITION_CUT : Outcome.LOSS;
        }
        if (finding.verdict() == StaleRecords.Verdict.STALE) {
          yield bad ? Outcome.REPAIRED : Outcome.NEEDLESS_CUT;
        }
        yield log.at(trueEnd) == 0 ? Outcome.GOOD : Outcome.GOOD_WITHOUT_ZERO;
      }
    };
  }

  private boolean isRepetition(long from, long to) {
    return IntStream.range(1, (int) from)
        .anyMatch(
            back ->
                Arrays.equals(
                    truth, (int) from, (int) to, truth, (int) from - back, (int) to - back));
  }

  private long firstFalseByte(byte[] file, long from) {
    int at = (int) from;
    while (at < truth.length) {
      int offset = RING + at % capacity;
      int length = Math.min(file.length - offset, truth.length - at);
      int index = Arrays.mismatch(file, offset, offset + length, truth, at, at + length);
      if (index >= 0) {
        return (long) at + index;
      }
      at += length;
    }
    return at;
  }

  /** Returns true if the true records around the write are known. */
  private boolean isFinished(Write write) {
    return write.position() - BLOCK
            >= Math.max(bounds.higher(bounds.first()), writes.getFirst().position() + BLOCK)
        && write.position() + write.bytes().length <= bounds.last();
  }

  private void apply(Write write, byte[] file) {
    ByteBuffer.wrap(file).put(offset(write), write.bytes());
  }

  private int offset(Write write) {
    return RING + (int) (write.position() % capacity);
  }
}
