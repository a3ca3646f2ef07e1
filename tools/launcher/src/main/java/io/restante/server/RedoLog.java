package io.restante.server;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * Reads InnoDB's redo log {@code ib_logfile0}, in the format of MariaDB 10.8 and later, as crash
 * recovery does.
 *
 * <p>The file has a header, two checkpoints, and a ring of records. A record here is what InnoDB
 * calls a mini-transaction: changes of pages, a byte that tells the even laps of the ring from the
 * odd ones, a nonce if the log is encrypted, and a checksum. A position counts the bytes that have
 * been written to the ring, so it goes on rising with each lap.
 */
final class RedoLog {

  /** The offset of the ring in the file. */
  static final int RING = 12288;

  /** The largest block of a write. The smallest block is a sector. */
  static final int BLOCK = 4096;

  static final int SECTOR = 512;
  static final int CHECKSUM = 4;

  private static final int FORMAT = 0x50687973;
  private static final int ENCRYPTED_FORMAT = 0xf09f979d;
  private static final int NONCE = 8;
  private static final int LONGEST_RECORD = 1 << 20;

  private final MemorySegment file;
  private final ByteBuffer header;
  private final long capacity;
  private final int nonce;

  /** The file must be longer than {@link #RING}. */
  RedoLog(MemorySegment file) {
    this.file = file;
    this.header = file.asSlice(0, RING).asByteBuffer();
    this.capacity = file.byteSize() - RING;
    // The header of an encrypted log has the version of its key here.
    this.nonce = header.getInt(48) == 0 ? 0 : NONCE;
  }

  int format() {
    return header.getInt(0);
  }

  boolean hasKnownFormat() {
    return (format() == FORMAT || format() == ENCRYPTED_FORMAT) && capacity % BLOCK == 0;
  }

  /** Returns the position at which the last checkpoint was written, if the header is valid. */
  OptionalLong checkpoint() {
    OptionalLong position = OptionalLong.empty();
    long latest = lsn(0);
    for (int offset = BLOCK; offset < RING && hasChecksum(0, SECTOR); offset += BLOCK) {
      long lsn = header.getLong(offset);
      long writtenAt = header.getLong(offset + Long.BYTES);
      if (hasChecksum(offset, 64) && lsn >= latest && writtenAt >= lsn) {
        latest = lsn;
        position = OptionalLong.of(writtenAt - lsn(0));
      }
    }
    return position;
  }

  /** Returns the end of the record at a position, or nothing if recovery would stop there. */
  OptionalLong next(long start) {
    long mark = start;
    while (at(mark) > 1 && mark - start < LONGEST_RECORD) {
      int length = at(mark) & 0x0f;
      mark += 1 + (length == 0 ? 15 + variableInteger(mark + 1) : length);
    }
    boolean oddLap = mark / capacity % 2 == 1;
    if (mark == start || mark - start >= LONGEST_RECORD || at(mark) != (oddLap ? 0 : 1)) {
      return OptionalLong.empty();
    }
    CRC32C checksum = new CRC32C();
    checksum.update(copy(start, (int) (mark - start)));
    checksum.update(copy(mark + 1, nonce));
    long stored = mark + 1 + nonce;
    return ByteBuffer.wrap(copy(stored, CHECKSUM)).getInt() == (int) checksum.getValue()
        ? OptionalLong.of(stored + CHECKSUM)
        : OptionalLong.empty();
  }

  /** Returns the unsigned byte at a position. */
  int at(long position) {
    return Byte.toUnsignedInt(file.get(ValueLayout.JAVA_BYTE, offset(position)));
  }

  /** Returns a view of the bytes between two positions of one lap. */
  ByteBuffer slice(long from, long to) {
    return file.asSlice(offset(from), to - from).asByteBuffer();
  }

  long startOfLap(long position) {
    return position - position % capacity;
  }

  long endOfLap(long position) {
    return startOfLap(position) + capacity;
  }

  long offset(long position) {
    return RING + position % capacity;
  }

  /** Returns the log sequence number, by which MariaDB's messages name a position. */
  long lsn(long position) {
    return header.getLong(8) + position;
  }

  /** Each leading one of the first byte adds a byte. Each length begins where the shorter ends. */
  private int variableInteger(long position) {
    int first = at(position);
    if (first < 0x80) {
      return first;
    }
    if (first < 0xc0) {
      return 0x80 + ((first & 0x3f) << 8 | at(position + 1));
    }
    if (first < 0xe0) {
      return 0x4080 + ((first & 0x1f) << 16 | at(position + 1) << 8 | at(position + 2));
    }
    return LONGEST_RECORD;
  }

  private byte[] copy(long position, int length) {
    byte[] bytes = new byte[length];
    int done = 0;
    while (done < length) {
      long from = position + done;
      int part = (int) Math.min(length - done, endOfLap(from) - from);
      MemorySegment.copy(file, ValueLayout.JAVA_BYTE, offset(from), bytes, done, part);
      done += part;
    }
    return bytes;
  }

  private boolean hasChecksum(int offset, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(header.slice(offset, length - CHECKSUM));
    return header.getInt(offset + length - CHECKSUM) == (int) checksum.getValue();
  }
}
