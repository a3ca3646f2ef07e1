package io.restante.artemis;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.InflaterInputStream;
import org.apache.activemq.artemis.api.core.ActiveMQBuffer;
import org.apache.activemq.artemis.api.core.ActiveMQBuffers;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.message.LargeBodyReader;
import org.apache.activemq.artemis.reader.MapMessageUtil;
import org.apache.activemq.artemis.reader.StreamMessageUtil;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.messaging.AmqpSequence;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.Section;

/**
 * The body of a core message of Artemis, in the form of the AMQP JMS mapping. An object stays
 * serialized.
 *
 * @param jmsType the value of the annotation {@code x-opt-jms-msg-type}
 * @param contentType null for none
 * @param section null if the message has no body
 */
record CoreBody(byte jmsType, String contentType, Section section) {
  private static final byte PLAIN = 0;
  private static final byte OBJECT = 1;
  private static final byte MAP = 2;
  private static final byte BYTES = 3;
  private static final byte STREAM = 4;
  private static final byte TEXT = 5;

  /**
   * Reads the body, and leaves the message as it is.
   *
   * @param maxBytes the limit of the target. Artemis has two bytes for a character where AMQP may
   *     have one, so up to twice as many are read
   */
  static CoreBody of(ICoreMessage message, int maxBytes) throws ActiveMQException, IOException {
    byte[] bytes = read(message, maxBytes);
    ActiveMQBuffer buffer = ActiveMQBuffers.wrappedBuffer(bytes);
    return switch (message.getType()) {
      // A client without JMS may leave out the type of its body.
      case Message.DEFAULT_TYPE ->
          bytes.length == 0 ? new CoreBody(PLAIN, null, null) : ofBytes(bytes);
      case Message.BYTES_TYPE -> ofBytes(bytes);
      case Message.TEXT_TYPE -> new CoreBody(TEXT, null, text(buffer));
      case Message.MAP_TYPE -> new CoreBody(MAP, null, map(buffer));
      case Message.STREAM_TYPE -> new CoreBody(STREAM, null, stream(buffer));
      case Message.OBJECT_TYPE ->
          new CoreBody(OBJECT, "application/x-java-serialized-object", object(bytes));
      default ->
          throw refusal("has the core type " + message.getType() + ", which is no type of JMS.");
    };
  }

  /** Returns the AMQP value for a value in a body or a property. */
  static Object amqpValue(Object value) {
    if (value instanceof SimpleString || value instanceof String) {
      String text = value.toString();
      if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
        throw refusal("has a text with half of a surrogate pair, which UTF-8 cannot encode.");
      }
      return text;
    }
    return value instanceof byte[] bytes ? new Binary(bytes) : value;
  }

  static RestanteException tooLarge(int maxBytes) {
    return new RestanteException(
        ErrorCode.VALIDATION_FAILED,
        "The message is larger than %d bytes. Raise the payloadLimitBytes of the target, which can be up to 15 MiB."
            .formatted(maxBytes));
  }

  static RestanteException refusal(String cause) {
    return new RestanteException(
        ErrorCode.VALIDATION_FAILED, "The message " + cause + " Consume or remove it in Artemis.");
  }

  private static CoreBody ofBytes(byte[] bytes) {
    return new CoreBody(BYTES, "application/octet-stream", new Data(new Binary(bytes)));
  }

  private static Section text(ActiveMQBuffer buffer) {
    return new AmqpValue(buffer.readable() ? amqpValue(buffer.readNullableSimpleString()) : null);
  }

  private static Section map(ActiveMQBuffer buffer) {
    Map<String, Object> entries = new TreeMap<>();
    if (buffer.readable()) {
      MapMessageUtil.readBodyMap(buffer)
          .forEach((name, value) -> entries.put(name.toString(), amqpValue(value)));
    }
    return new AmqpValue(entries);
  }

  private static Section stream(ActiveMQBuffer buffer) {
    List<Object> values = new ArrayList<>();
    while (buffer.readable()) {
      values.add(amqpValue(StreamMessageUtil.streamReadObject(buffer)));
    }
    return new AmqpSequence(values);
  }

  /** The serialized object follows its length. */
  private static Section object(byte[] bytes) {
    if (bytes.length == 0) {
      return null;
    }
    int length = ByteBuffer.wrap(bytes).getInt();
    Objects.checkFromIndexSize(Integer.BYTES, length, bytes.length);
    return new Data(new Binary(bytes, Integer.BYTES, length));
  }

  /** Artemis's own {@code getDataBuffer} has no limit, and hides a failure to read or inflate. */
  private static byte[] read(ICoreMessage message, int maxBytes)
      throws ActiveMQException, IOException {
    byte[] stored =
        message.isLargeMessage() ? readFile(message, maxBytes) : readBuffer(message, maxBytes);
    if (!message.getBooleanProperty(Message.HDR_LARGE_COMPRESSED)) {
      return stored;
    }
    try (InputStream inflater = new InflaterInputStream(new ByteArrayInputStream(stored))) {
      byte[] inflated = inflater.readNBytes(2 * maxBytes);
      if (inflater.read() >= 0) {
        throw tooLarge(maxBytes);
      }
      return inflated;
    }
  }

  private static byte[] readBuffer(ICoreMessage message, int maxBytes) {
    ActiveMQBuffer buffer = message.getReadOnlyBodyBuffer();
    byte[] bytes = allocate(buffer.readableBytes(), maxBytes);
    buffer.readBytes(bytes);
    return bytes;
  }

  private static byte[] readFile(ICoreMessage message, int maxBytes) throws ActiveMQException {
    try (LargeBodyReader reader = message.getLargeBodyReader()) {
      reader.open();
      byte[] bytes = allocate(reader.getSize(), maxBytes);
      int count = bytes.length == 0 ? 0 : reader.readInto(ByteBuffer.wrap(bytes));
      // Artemis replaces a missing file with an empty one.
      boolean isCut =
          !message.getBooleanProperty(Message.HDR_LARGE_COMPRESSED)
              && message.getObjectProperty(Message.HDR_LARGE_BODY_SIZE) instanceof Long sent
              && count < sent;
      if (isCut || count < bytes.length) {
        throw refusal("is large, and Artemis has only a part of its body.");
      }
      return bytes;
    }
  }

  private static byte[] allocate(long size, int maxBytes) {
    if (size > 2L * maxBytes) {
      throw tooLarge(maxBytes);
    }
    return new byte[(int) size];
  }
}
