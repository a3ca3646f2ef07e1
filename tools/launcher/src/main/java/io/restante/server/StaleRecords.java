package io.restante.server;

import static io.restante.server.RedoLog.BLOCK;
import static io.restante.server.RedoLog.CHECKSUM;
import static io.restante.server.RedoLog.SECTOR;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Finds old records at the end of a redo log, which crash recovery would apply a second time.
 *
 * <p>MariaDB writes whole blocks from a buffer that it does not clear. So behind the last record, a
 * block has the bytes of an earlier block, its source. Only a zero separates them, and another
 * thread can append over this zero during the write. If the appended records end where a record of
 * the source begins, recovery goes on, because a checksum does not cover the position.
 *
 * <p>So a stale record has a twin: the same bytes, a whole number of sectors earlier. The twin is
 * in the same lap, because recovery refuses the records of the lap before. A twin alone proves
 * nothing, because InnoDB also repeats records. A record is stale if both conditions hold:
 *
 * <ol>
 *   <li>The equal bytes lie where a buffer leaves them: see {@link #isLeftOver}.
 *   <li>They occur nowhere else. A true repetition would rarely hit only the same offset.
 * </ol>
 *
 * <p>If only one of them holds, the log is in doubt, unless chance explains it far better.
 *
 * <p>A cut loses no confirmed commit, because MariaDB confirms nothing behind the lost zero. If
 * true repetitions happen to precede the stale records, the cut takes them too. They are no
 * commits: each commit has a new transaction number, so it has no twin.
 */
final class StaleRecords {

  enum Verdict {
    /** Recovery applies no stale record. */
    INTACT,
    /** The records from the position on are stale. */
    STALE,
    /** The records from the position on may be stale, and may be confirmed. */
    IN_DOUBT
  }

  /**
   * @param position the first record that is not intact, or else the end of the log
   */
  record Finding(Verdict verdict, long position) {}

  /** A source is at most two buffers back. This is eight buffers of the default size. */
  private static final int SEARCHED = 128 << 20;

  /** So many equal bytes at the end of a block identify its source. */
  private static final int SIGNATURE = 16;

  /** The searched bytes, up to the block after the last one. All other fields are indexes in it. */
  private final ByteBuffer bytes;

  private final long origin;

  /** The starts of the records in the last block, and the end of the last record. */
  private final int[] bounds;

  private final int end;
  private final int endOfLastSector;
  private final boolean terminated;

  private StaleRecords(RedoLog log, Deque<Long> starts, long endOfLog) {
    long block = starts.getLast() / BLOCK * BLOCK;
    // After a power cut, the start of the ring can already have later writes, with stale copies of
    // the last records. So the search covers at most half of the ring.
    long searched = Math.min(SEARCHED, log.endOfLap(0) / 2 / BLOCK * BLOCK);
    origin = Math.max(log.startOfLap(block), block - searched);
    bytes = log.slice(origin, Math.min(log.endOfLap(block), block + 2 * BLOCK));
    starts.addLast(endOfLog);
    bounds =
        starts.stream().filter(at -> at >= block).mapToInt(at -> (int) (at - origin)).toArray();
    end = (int) (endOfLog - origin);
    // If only the last byte of a checksum is in the next sector, it can be right by chance.
    endOfLastSector = Math.ceilDiv(end - 1, SECTOR) * SECTOR;
    // A write that fills its last block has no zero, so a zero behind a sector proves nothing.
    terminated = log.at(endOfLog) == 0 && end < endOfLastSector;
  }

  /** Follows the records from a checkpoint to the end that recovery would find, and judges it. */
  static Finding find(RedoLog log, long checkpoint) {
    Deque<Long> starts = new ArrayDeque<>();
    long end = checkpoint;
    for (OptionalLong next = log.next(end); next.isPresent(); next = log.next(end)) {
      starts.addLast(end);
      while (end - starts.getFirst() >= BLOCK) {
        starts.removeFirst();
      }
      end = next.getAsLong();
    }
    // Each checkpoint has a record of its own.
    return starts.isEmpty()
        ? new Finding(Verdict.IN_DOUBT, checkpoint)
        : new StaleRecords(log, starts, end).first();
  }

  private Finding first() {
    for (int record = 0; record < bounds.length - 1; record++) {
      Verdict verdict = judge(record);
      if (verdict != Verdict.INTACT) {
        return new Finding(verdict, origin + bounds[record]);
      }
    }
    return new Finding(Verdict.INTACT, origin + end);
  }

  private Verdict judge(int record) {
    int start = bounds[record];
    int stop = bounds[record + 1];
    if (stop > bytes.limit() || (terminated && start % SECTOR != 0)) {
      return Verdict.INTACT;
    }
    int checksum = bytes.getInt(stop - CHECKSUM);
    Verdict verdict = Verdict.INTACT;
    for (int distance = SECTOR; distance <= start; distance += SECTOR) {
      if (bytes.getInt(stop - CHECKSUM - distance) != checksum || !equal(start, stop, distance)) {
        continue;
      }
      int equalTo = endOfEqualBytes(start, distance);
      boolean leftOver = isLeftOver(start, equalTo, distance);
      // Newer records may have overwritten the bytes that would show the source.
      boolean suspect = !terminated || (start % SECTOR == 0 && equalTo >= start + SECTOR);
      int evidenceTo = equalTo < end ? stop : Math.max(end, equalTo / SECTOR * SECTOR);
      boolean unique = (leftOver || suspect) && isUnique(record, evidenceTo, distance);
      if (leftOver && unique) {
        return Verdict.STALE;
      }
      if (leftOver || unique) {
        verdict = Verdict.IN_DOUBT;
      }
    }
    return verdict;
  }

  /**
   * Returns true if the equal bytes are placed like the remains of a buffer. The rule counts in
   * sectors, because the log does not have the size of its blocks, and a power cut can keep any
   * sectors of the last writes.
   */
  private boolean isLeftOver(int start, int equalTo, int distance) {
    boolean fillsLastSector = equalTo >= Math.max(end, endOfLastSector);
    boolean isOldSector = start % SECTOR == 0 && equalTo >= end;
    return fillsLastSector || isOldSector || (!terminated && isInSource(start, distance));
  }

  /**
   * Returns true if the block ends like the block of the twin. The record is then a gap that one
   * thread had reserved, and not yet filled, while another thread had filled its part behind it.
   */
  private boolean isInSource(int start, int distance) {
    for (int size = SECTOR; size <= BLOCK && distance % size == 0; size *= 2) {
      int endOfBlock = (start / size + 1) * size;
      if (endOfBlock - SIGNATURE >= end && equal(endOfBlock - SIGNATURE, endOfBlock, distance)) {
        return true;
      }
    }
    return false;
  }

  /** Returns true if only the twin has the bytes from a record up to an index. */
  private boolean isUnique(int record, int stop, int distance) {
    int start = bounds[record];
    int checksumAt = bounds[record + 1] - CHECKSUM;
    int checksum = bytes.getInt(checksumAt);
    for (int other = 1; other <= start; other++) {
      if (bytes.getInt(checksumAt - other) == checksum
          && other != distance
          && equal(start, stop, other)) {
        return false;
      }
    }
    return true;
  }

  private int endOfEqualBytes(int start, int distance) {
    int length = bytes.limit() - start;
    int equal = bytes.slice(start, length).mismatch(bytes.slice(start - distance, length));
    return start + (equal < 0 ? length : equal);
  }

  private boolean equal(int from, int to, int distance) {
    return bytes.slice(from, to - from).equals(bytes.slice(from - distance, to - from));
  }
}
