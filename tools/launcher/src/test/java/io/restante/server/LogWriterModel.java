package io.restante.server;

import static io.restante.server.RedoLog.BLOCK;
import static io.restante.server.RedoLog.RING;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;

/**
 * Writes a redo log with MariaDB's fault, without a server. It has two buffers that it never
 * clears, and changes them only after a write of more than a block.
 */
final class LogWriterModel {
  static final long FIRST_LSN = 40_000;

  private final int block;
  private final int capacity;
  private final boolean encrypted;
  private final List<RedoLogReplay.Write> writes = new ArrayList<>();
  private byte[] buffer = new byte[1 << 17];
  private byte[] other = new byte[1 << 17];

  /** The position of the buffer's first byte. */
  private long base;

  private int length;

  LogWriterModel(int block, int capacity, boolean encrypted) {
    this.block = block;
    this.capacity = capacity;
    this.encrypted = encrypted;
  }

  /** Returns a record of so many bytes, at least 24. The seed decides its content. */
  byte[] record(int size, long seed) {
    Random random = new Random(seed);
    int nonce = encrypted ? 8 : 0;
    byte[] record = new byte[size];
    random.nextBytes(record);
    int mark = size - 5 - nonce;
    for (int at = 0; at < mark; ) {
      int left = mark - at - 1;
      int part = left > 8 && random.nextBoolean() ? 2 + random.nextInt(left - 5) : left;
      put(record, at, part);
      at += 1 + part;
    }
    CRC32C checksum = new CRC32C();
    checksum.update(record, 0, mark);
    checksum.update(record, mark + 1, nonce);
    ByteBuffer.wrap(record).putInt(size - 4, (int) checksum.getValue());
    return record;
  }

  void append(byte[] record) {
    int mark = record.length - (encrypted ? 13 : 5);
    System.arraycopy(record, 0, buffer, length, record.length);
    buffer[length + mark] = (byte) (1 - (base + length + mark) / capacity % 2);
    length += record.length;
  }

  void write() {
    write(List.of(), -1);
  }

  /**
   * Writes the buffer. If it has less than a block, the racing records are appended meanwhile.
   *
   * @param gap the index of a racing record whose thread fills its place only after the write
   */
  void write(List<byte[]> racing, int gap) {
    buffer[length] = 0;
    if (length >= block) {
      int size = Math.ceilDiv(length, block) * block;
      emit(Arrays.copyOf(buffer, size), size);
      int full = length - length % block;
      length -= full;
      base += full;
      System.arraycopy(buffer, full, other, 0, Math.ceilDiv(length, 16) * 16);
      byte[] written = buffer;
      buffer = other;
      other = written;
      racing.forEach(this::append);
      return;
    }
    int zero = length;
    byte[] written = Arrays.copyOf(buffer, buffer.length / 4);
    for (int i = 0; i < racing.size(); i++) {
      int start = length;
      append(racing.get(i));
      if (i != gap) {
        System.arraycopy(buffer, start, written, start, length - start);
      }
    }
    emit(Arrays.copyOf(written, block), racing.isEmpty() ? block : zero);
  }

  long position() {
    return base + length;
  }

  RedoLogReplay replay() {
    return new RedoLogReplay(emptyFile(), 0, writes);
  }

  /** Returns the file after all writes, with a checkpoint at its first record. */
  byte[] file() {
    ByteBuffer file = ByteBuffer.wrap(emptyFile());
    writes.forEach(write -> file.put(RING + (int) (write.position() % capacity), write.bytes()));
    return file.array();
  }

  static void putCheckpoint(byte[] file, int number, long position) {
    long lsn = FIRST_LSN + position;
    ByteBuffer.wrap(file).putLong(number * BLOCK, lsn).putLong(number * BLOCK + 8, lsn);
    seal(file, number * BLOCK, 60);
  }

  private byte[] emptyFile() {
    byte[] file = new byte[RING + capacity];
    ByteBuffer.wrap(file).putInt(0, 0x50687973).putLong(8, FIRST_LSN).putInt(48, encrypted ? 1 : 0);
    seal(file, 0, 508);
    putCheckpoint(file, 1, 0);
    return file;
  }

  /** The end of the ring divides a write. */
  private void emit(byte[] bytes, int racedAt) {
    int first = (int) Math.min(bytes.length, capacity - base % capacity);
    writes.add(new RedoLogReplay.Write(base, Arrays.copyOf(bytes, first), racedAt));
    if (first < bytes.length) {
      byte[] rest = Arrays.copyOfRange(bytes, first, bytes.length);
      writes.add(new RedoLogReplay.Write(base + first, rest, rest.length));
    }
  }

  /** Begins a change of a page, after whose first byte so many bytes follow. */
  private static void put(byte[] record, int at, int following) {
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    int more = following - 15;
    head.write(more <= 0 ? 0x30 | following : 0x30);
    if (more >= 0x4080) {
      head.writeBytes(
          new byte[] {(byte) 0xc0, (byte) ((more - 0x4080) >> 8), (byte) (more - 0x4080)});
    } else if (more >= 0x80) {
      head.writeBytes(new byte[] {(byte) (0x80 | (more - 0x80) >> 8), (byte) (more - 0x80)});
    } else if (more > 0) {
      head.write(more);
    }
    System.arraycopy(head.toByteArray(), 0, record, at, head.size());
  }

  private static void seal(byte[] file, int offset, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(file, offset, length);
    ByteBuffer.wrap(file).putInt(offset + length, (int) checksum.getValue());
  }
}
