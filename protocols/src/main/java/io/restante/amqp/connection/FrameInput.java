package io.restante.amqp.connection;

import io.restante.amqp.ConnectionMemory;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Buffers received bytes for proton-j. That library gets one frame at a time, so that each is
 * checked and answered before the next one has an effect.
 */
final class FrameInput {
  /** The first bytes of a protocol header, in the place of a frame's size: "AMQP". */
  private static final int PROTOCOL_HEADER = 0x414d5150;

  private static final int MIN_FRAME_BYTES = 8;

  private final Queue<ByteBuffer> chunks = new ConcurrentLinkedQueue<>();
  private final ConnectionMemory memory;

  /** The bytes of the current frame that have passed, and its size as far as it is known. */
  private int passed;

  private int size;

  FrameInput(ConnectionMemory memory) {
    this.memory = memory;
  }

  /** Adds bytes. Only this method may be called outside the serial executor. */
  void add(ByteBuffer chunk) {
    memory.add(ConnectionMemory.Use.INPUT, chunk.remaining());
    chunks.add(chunk.slice());
  }

  boolean isEmpty() {
    return chunks.isEmpty();
  }

  /** Copies bytes, at most to the end of the current frame. The engine checks the size. */
  void pour(ByteBuffer into) {
    ByteBuffer chunk = chunks.element();
    while (passed < Integer.BYTES && chunk.hasRemaining() && into.hasRemaining()) {
      byte next = chunk.get();
      into.put(next);
      size = size << 8 | (next & 0xff);
      passed++;
    }
    if (passed >= Integer.BYTES) {
      int end = size == PROTOCOL_HEADER ? MIN_FRAME_BYTES : Math.max(MIN_FRAME_BYTES, size);
      int length = Math.min(end - passed, Math.min(chunk.remaining(), into.remaining()));
      into.put(chunk.slice(chunk.position(), length));
      chunk.position(chunk.position() + length);
      passed += length;
      if (passed == end) {
        passed = 0;
        size = 0;
      }
    }
    if (!chunk.hasRemaining()) {
      dropFirst();
    }
  }

  void clear() {
    while (!isEmpty()) {
      dropFirst();
    }
  }

  private void dropFirst() {
    memory.add(ConnectionMemory.Use.INPUT, -chunks.remove().limit());
  }
}
