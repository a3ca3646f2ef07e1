package io.restante.engine.body;

import io.restante.error.ValidationFailedException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.qpid.proton.codec.AMQPDefinedTypes;
import org.apache.qpid.proton.codec.DecoderImpl;
import org.apache.qpid.proton.codec.DroppingWritableBuffer;
import org.apache.qpid.proton.codec.EncoderImpl;
import org.apache.qpid.proton.codec.WritableBuffer;

/**
 * The encoder and decoder of AMQP values. A codec is expensive to create, so each is used again. A
 * thread-local one would keep the classes of an undeployed EAR in the server's threads.
 */
public final class AmqpCodec {
  /** The most levels of lists, maps and arrays in a message. */
  static final int MAX_DEPTH = 32;

  /** The encoder asks for more room than some values need. */
  private static final int SPARE_BYTES = 64;

  private static final int MAX_KEPT_BYTES = 256 << 10;

  private static final byte MAP8 = (byte) 0xc1;
  private static final byte MAP32 = (byte) 0xd1;

  /** The descriptor, and the code, size and count of a map. */
  private static final int MAP_HEAD = 12;

  private static final int MAP8_HEAD = 6;
  private static final int MAP8_ENTRY_BYTES = 254;

  private static final Queue<AmqpCodec> IDLE = new ConcurrentLinkedQueue<>();

  private final DecoderImpl decoder = new DecoderImpl();
  private final EncoderImpl encoder = new EncoderImpl(decoder);

  /** The encoder keeps its last string, list and map. After large ones, it is not used again. */
  private boolean keepsLargeValue;

  /** A value, and its place in the bytes of a message. */
  record DecodedValue(Object value, int start, int end) {}

  private AmqpCodec() {
    AMQPDefinedTypes.registerAllTypes(decoder, encoder);
    decoder.setMaxDecodeDepth(MAX_DEPTH);
  }

  /** Returns the values, one after the other. Leaves out those that are null. */
  public static byte[] encode(Object... values) {
    return use(
        codec -> {
          DroppingWritableBuffer counted = new DroppingWritableBuffer();
          codec.write(counted, values);
          codec.keepsLargeValue = counted.position() > MAX_KEPT_BYTES;
          ByteBuffer bytes = ByteBuffer.allocate(counted.position() + SPARE_BYTES);
          codec.write(new WritableBuffer.ByteBufferWrapper(bytes), values);
          return Arrays.copyOf(bytes.array(), bytes.position());
        });
  }

  /**
   * Returns the values from a place on, up to the first one whose class is not wanted.
   *
   * @throws ValidationFailedException if they are malformed, or have too many levels
   */
  static List<DecodedValue> decode(byte[] bytes, int start, int end, Predicate<Class<?>> wanted) {
    try {
      return use(codec -> codec.read(ByteBuffer.wrap(bytes, start, end - start), wanted));
    } catch (RuntimeException malformed) {
      // The decoder has many types of exceptions, and their texts may quote the message.
      throw malformed();
    }
  }

  static ValidationFailedException malformed() {
    return new ValidationFailedException(
        "message", "must be well-formed AMQP with at most " + MAX_DEPTH + " levels");
  }

  /**
   * Returns a section that is a map, with some of its entries and some new ones. The kept entries
   * keep their bytes.
   *
   * @param section null for none
   */
  static byte[] changeMap(
      byte descriptor,
      byte[] bytes,
      DecodedValue section,
      Predicate<Object> keeps,
      Map<?, ?> more) {
    List<DecodedValue> items = section == null ? List.of() : items(bytes, section);
    ByteArrayOutputStream entries = new ByteArrayOutputStream();
    int count = more.size();
    for (int i = 0; i + 1 < items.size(); i += 2) {
      DecodedValue key = items.get(i);
      if (keeps.test(key.value())) {
        entries.write(bytes, key.start(), items.get(i + 1).end() - key.start());
        count++;
      }
    }
    entries.writeBytes(
        encode(
            more.entrySet().stream()
                .flatMap(entry -> Stream.<Object>of(entry.getKey(), entry.getValue()))
                .toArray()));
    return ByteBuffer.allocate(MAP_HEAD + entries.size())
        .put(new byte[] {0, 0x53, descriptor, MAP32})
        .putInt(Integer.BYTES + entries.size())
        .putInt(2 * count)
        .put(entries.toByteArray())
        .array();
  }

  /** Returns the shortest form of a result of {@link #changeMap}. An empty one needs no section. */
  static byte[] shortened(byte[] section) {
    int entries = section.length - MAP_HEAD;
    if (entries == 0) {
      return new byte[0];
    }
    if (entries > MAP8_ENTRY_BYTES) {
      return section;
    }
    byte descriptor = section[2];
    byte count = section[MAP_HEAD - 1];
    return ByteBuffer.allocate(MAP8_HEAD + entries)
        .put(new byte[] {0, 0x53, descriptor, MAP8, (byte) (1 + entries), count})
        .put(section, MAP_HEAD, entries)
        .array();
  }

  /**
   * Returns how many bytes a section has more than its shortest form without some keys, or 0 if it
   * has none of them.
   */
  static int entryBytes(byte[] bytes, DecodedValue section, Predicate<Object> keys) {
    List<DecodedValue> items = items(bytes, section);
    boolean hasAny = false;
    int others = 0;
    for (int i = 0; i + 1 < items.size(); i += 2) {
      if (keys.test(items.get(i).value())) {
        hasAny = true;
      } else {
        others += items.get(i + 1).end() - items.get(i).start();
      }
    }
    int head = others <= MAP8_ENTRY_BYTES ? MAP8_HEAD : MAP_HEAD;
    return hasAny ? section.end() - section.start() - (others == 0 ? 0 : head + others) : 0;
  }

  /** Returns the keys and values of a section, in turn. */
  private static List<DecodedValue> items(byte[] bytes, DecodedValue section) {
    int code =
        decode(bytes, section.start() + 1, section.end(), type -> !Map.class.isAssignableFrom(type))
            .get(0)
            .end();
    return switch (bytes[code]) {
      case MAP8 -> decode(bytes, code + 3, section.end(), type -> true);
      case MAP32 -> decode(bytes, code + 9, section.end(), type -> true);
      default -> List.of();
    };
  }

  /** A codec that has failed may be in any state, so it is not used again. */
  private static <T> T use(Function<AmqpCodec, T> work) {
    AmqpCodec codec = Objects.requireNonNullElseGet(IDLE.poll(), AmqpCodec::new);
    T result = work.apply(codec);
    codec.decoder.setBuffer(null);
    codec.encoder.setByteBuffer((WritableBuffer) null);
    if (!codec.keepsLargeValue) {
      IDLE.add(codec);
    }
    return result;
  }

  private void write(WritableBuffer buffer, Object... values) {
    encoder.setByteBuffer(buffer);
    for (Object value : values) {
      if (value != null) {
        encoder.writeObject(value);
      }
    }
  }

  private List<DecodedValue> read(ByteBuffer bytes, Predicate<Class<?>> wanted) {
    decoder.setByteBuffer(bytes);
    List<DecodedValue> values = new ArrayList<>();
    while (bytes.hasRemaining() && wanted.test(decoder.peekConstructor().getTypeClass())) {
      int start = bytes.position();
      Object value = decoder.readObject();
      values.add(new DecodedValue(value, start, bytes.position()));
    }
    return values;
  }
}
