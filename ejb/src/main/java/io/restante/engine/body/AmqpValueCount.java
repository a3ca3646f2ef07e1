package io.restante.engine.body;

import io.restante.error.ValidationFailedException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Set;

/**
 * Counts the values of an encoded AMQP message before it is decoded. A value can have 3 bytes in a
 * message and 100 in the heap, so the size of a message does not limit the memory of the decoder.
 */
final class AmqpValueCount {
  private static final int MAX_VALUES = 500_000;

  /** Above the limit of the decoder, which does not count each descriptor as a level. */
  private static final int MAX_DEPTH = 4 * AmqpCodec.MAX_DEPTH;

  private static final int DESCRIBED = 0;

  /** The codes of boolean, byte, short, int, long, float, double and char. */
  private static final Set<Integer> PRIMITIVES =
      Set.of(0x56, 0x51, 0x61, 0x54, 0x71, 0x55, 0x81, 0x72, 0x82, 0x73);

  private final ByteBuffer bytes;
  private int values;

  private AmqpValueCount(byte[] message) {
    this.bytes = ByteBuffer.wrap(message);
  }

  /**
   * Requires that the decoder can hold a message.
   *
   * @throws ValidationFailedException if it has too many values, or is malformed
   */
  static void require(byte[] message) {
    // Each value needs a byte, so the usual message costs nothing here.
    if (message.length <= MAX_VALUES) {
      return;
    }
    AmqpValueCount count = new AmqpValueCount(message);
    try {
      while (count.bytes.hasRemaining()) {
        count.value(count.constructor(0), 0);
      }
    } catch (BufferUnderflowException truncated) {
      throw AmqpCodec.malformed();
    }
  }

  /** Reads a constructor, and returns the code of its encoding. */
  private int constructor(int depth) {
    requireDepth(depth);
    int code = Byte.toUnsignedInt(bytes.get());
    if (code != DESCRIBED) {
      return code;
    }
    value(constructor(depth + 1), depth + 1);
    return constructor(depth + 1);
  }

  /** The upper half of a code gives the width of a value, or that of its size and its count. */
  private void value(int code, int depth) {
    if (++values > MAX_VALUES) {
      throw new ValidationFailedException(
          "message",
          "must have at most 500,000 values in its lists, maps and arrays. Send them as bytes or as JSON text");
    }
    switch (code >> 4) {
      case 0x4, 0x5, 0x6, 0x7, 0x8, 0x9 -> skip(width(code));
      case 0xa, 0xb -> skip(number(code));
      case 0xc, 0xd -> {
        for (long left = count(code); left > 0; left--) {
          value(constructor(depth + 1), depth + 1);
        }
      }
      case 0xe, 0xf -> array(count(code), depth + 1);
      default -> throw AmqpCodec.malformed();
    }
  }

  private void array(long count, int depth) {
    int start = bytes.position();
    int code = constructor(depth);
    if (bytes.position() == start + 1 && PRIMITIVES.contains(code)) {
      // The decoder makes one Java array of them.
      skip(count * width(code));
      return;
    }
    for (long left = count; left > 0; left--) {
      value(code, depth);
    }
  }

  private static int width(int code) {
    return (1 << ((code >> 4) - 0x4)) / 2;
  }

  /** Passes the size of a list, a map or an array, and reads its count. */
  private long count(int code) {
    number(code);
    return number(code);
  }

  private long number(int code) {
    return (code & 0x10) == 0
        ? Byte.toUnsignedInt(bytes.get())
        : Integer.toUnsignedLong(bytes.getInt());
  }

  private void skip(long length) {
    if (length > bytes.remaining()) {
      throw AmqpCodec.malformed();
    }
    bytes.position(bytes.position() + (int) length);
  }

  private static void requireDepth(int depth) {
    if (depth > MAX_DEPTH) {
      throw AmqpCodec.malformed();
    }
  }
}
