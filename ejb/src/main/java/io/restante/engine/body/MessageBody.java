package io.restante.engine.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.content.AmqpForm;
import io.restante.content.Payloads;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Headers;
import io.restante.queue.VerifiedSender;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The content of a message or an event. As bytes, its length counts against the limits of the queue
 * or topic.
 *
 * @param contentType null for JSON: see {@link Payloads}
 * @param amqp the message that an AMQP client has sent, or null. The other fields are read from it
 * @param verifiedSender null unless the body was stored with a {@link StoredSender}. It is no part
 *     of the content, so {@link #bytes} and the comparisons ignore it
 */
public record MessageBody(
    String payload,
    Map<String, String> headers,
    String contentType,
    AmqpForm amqp,
    VerifiedSender verifiedSender) {
  /** The methods of {@code jakarta.json.Json} would look up the provider with each call. */
  private static final JsonProvider JSON = JsonProvider.provider();

  /** In the place of the length of the headers, this says that an AMQP message follows. */
  static final int AMQP = -1;

  /** The limit of the payload as JSON. Without it, a page could need many times its stored size. */
  private static final int MAX_GROWTH_FACTOR = 3;

  private static final int GROWTH_MARGIN_BYTES = 64 << 10;

  /** The most characters of the payload of the largest message. */
  static final int MAX_PAYLOAD_LENGTH =
      MAX_GROWTH_FACTOR * JsonText.MAX_LENGTH + GROWTH_MARGIN_BYTES;

  /** The JDK needs three bytes for each character while it encodes a text beyond Latin-1. */
  private static final int ENCODED_AT_ONCE = 1 << 16;

  /** Creates content with a JSON payload. */
  public MessageBody(String payload, Map<String, String> headers) {
    this(payload, headers, null, null);
  }

  /** Creates content without a verified sender. */
  public MessageBody(
      String payload, Map<String, String> headers, String contentType, AmqpForm amqp) {
    this(payload, headers, contentType, amqp, null);
  }

  /** Returns the same content with a verified sender, which may be null. */
  MessageBody from(VerifiedSender sender) {
    return new MessageBody(payload, headers, contentType, amqp, sender);
  }

  /** Returns true if the stored form is JSON, which all builds can read. */
  public boolean isJson() {
    return contentType == null && amqp == null;
  }

  /**
   * Returns the headers for a consumer, whose acknowledgement would destroy a property that it has
   * not seen. Unlike {@link #headers}, which the hash covers, they may break the rule for a send.
   * They lack the names of {@link VerifiedProperties}.
   */
  public Map<String, String> allHeaders() {
    return VerifiedProperties.removeFrom(
        amqp == null ? headers : AmqpHeaders.all(AmqpMessage.readUpToBody(amqp)));
  }

  /**
   * Returns the stored form. For JSON, this is the length of the headers, the headers as JSON, and
   * the payload. Other content is an AMQP message.
   *
   * @throws ValidationFailedException if the payload does not fit the content type, or any target
   */
  public byte[] bytes() {
    if (isJson()) {
      if (payload.length() > JsonText.MAX_LENGTH) {
        throw new ValidationFailedException("payload", JsonText.LENGTH_RULE);
      }
      return asJson("", payload);
    }
    byte[] message = amqp == null ? AmqpBodies.stored(this) : amqp.bytes();
    if (payload.length() > (long) MAX_GROWTH_FACTOR * message.length + GROWTH_MARGIN_BYTES) {
      throw growsTooMuch();
    }
    return ByteBuffer.allocate(Integer.BYTES + message.length).putInt(AMQP).put(message).array();
  }

  static ValidationFailedException growsTooMuch() {
    return new ValidationFailedException(
        "payload", "must have at most three times its size and 64 KiB if it is written as JSON");
  }

  /**
   * Returns the bytes that the hash covers, or nothing if these are {@link #bytes}. They are the
   * same for each protocol, and have no trace headers, times or annotations.
   */
  public Optional<byte[]> compared() {
    if (isJson() && Collections.disjoint(headers.keySet(), Headers.TRACE)) {
      return Optional.empty();
    }
    // No JSON text begins with a media type.
    return Optional.of(
        contentType == null
            ? withoutTrace().asJson("", payload)
            : withoutTrace().asJson(contentType + '\n', payloadAsRead()));
  }

  /**
   * Returns true if the payloads are equal as JSON, and the headers differ at most in the trace.
   */
  public boolean isEquivalent(MessageBody other) {
    return Objects.equals(contentType, other.contentType)
        && withoutTrace().headers.equals(other.withoutTrace().headers)
        && JsonText.areEqual(payload, other.payload);
  }

  /** Reads {@link #bytes}, and the {@link StoredSender} before them if there is one. */
  public static MessageBody ofBytes(byte[] bytes) {
    StoredSender stored = StoredSender.read(bytes, 0);
    int first = ByteBuffer.wrap(bytes).getInt(stored.end());
    int rest = stored.end() + Integer.BYTES;
    if (first == AMQP) {
      return AmqpBodies.ofStored(Arrays.copyOfRange(bytes, rest, bytes.length))
          .from(stored.sender());
    }
    String headers = new String(bytes, rest, first, UTF_8);
    int start = rest + first;
    return new MessageBody(
        new String(bytes, start, bytes.length - start, UTF_8),
        first == 0 ? Map.of() : headersOf(headers),
        null,
        null,
        stored.sender());
  }

  /** Returns text or bytes as receivers get them, with other escapes or without line breaks. */
  private String payloadAsRead() {
    if (amqp != null) {
      return payload;
    }
    return Payloads.isText(contentType)
        ? Payloads.quote(Payloads.text(contentType, payload))
        : Payloads.ofBytes(contentType, Payloads.bytes(contentType, payload));
  }

  private MessageBody withoutTrace() {
    Map<String, String> others = new HashMap<>(headers);
    others.keySet().removeAll(Headers.TRACE);
    return new MessageBody(payload, others, contentType, amqp);
  }

  private byte[] asJson(String prefix, String text) {
    byte[] first = headers.isEmpty() ? new byte[0] : headersAsJson(headers).getBytes(UTF_8);
    List<byte[]> parts = new ArrayList<>(List.of(first, prefix.getBytes(UTF_8)));
    for (int start = 0, end; start < text.length(); start = end) {
      end = Math.min(text.length(), start + ENCODED_AT_ONCE);
      end += end < text.length() && Character.isLowSurrogate(text.charAt(end)) ? 1 : 0;
      parts.add(text.substring(start, end).getBytes(UTF_8));
    }
    ByteBuffer all =
        ByteBuffer.allocate(Integer.BYTES + parts.stream().mapToInt(part -> part.length).sum())
            .putInt(first.length);
    parts.forEach(all::put);
    return all.array();
  }

  public static String headersAsJson(Map<String, String> headers) {
    JsonObjectBuilder json = JSON.createObjectBuilder();
    new TreeMap<>(headers).forEach(json::add);
    return json.build().toString();
  }

  /** Reads {@link #headersAsJson}. It builds no JSON tree, because a search reads many headers. */
  public static Map<String, String> headersOf(String json) {
    Map<String, String> headers = new TreeMap<>();
    JsonCursor cursor = new JsonCursor(json);
    for (boolean hasMore = cursor.enter('}'); hasMore; hasMore = cursor.hasNext('}')) {
      headers.put(cursor.name(), cursor.string());
    }
    return headers;
  }
}
