package io.restante.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.identifier.Headers;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The content of a message or an event: payload and headers. As bytes, its length counts against
 * the limits of the queue or topic.
 */
public record MessageBody(String payload, Map<String, String> headers) {
  /** The methods of {@code jakarta.json.Json} would look up the provider with each call. */
  private static final JsonProvider JSON = JsonProvider.provider();

  /** Returns the length of the headers, the headers as JSON, and the payload. */
  public byte[] bytes() {
    byte[] first = headers.isEmpty() ? new byte[0] : headersAsJson(headers).getBytes(UTF_8);
    byte[] second = payload.getBytes(UTF_8);
    return ByteBuffer.allocate(Integer.BYTES + first.length + second.length)
        .putInt(first.length)
        .put(first)
        .put(second)
        .array();
  }

  /** Returns this body without its trace headers, or nothing if it has none. */
  public Optional<MessageBody> withoutTrace() {
    if (Collections.disjoint(headers.keySet(), Headers.TRACE)) {
      return Optional.empty();
    }
    Map<String, String> others = new HashMap<>(headers);
    others.keySet().removeAll(Headers.TRACE);
    return Optional.of(new MessageBody(payload, others));
  }

  /**
   * Returns true if the payloads are equal as JSON, and the headers differ at most in the trace.
   */
  public boolean isEquivalent(MessageBody other) {
    return withoutTrace().orElse(this).headers.equals(other.withoutTrace().orElse(other).headers)
        && JsonText.areEqual(payload, other.payload);
  }

  public static MessageBody ofBytes(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    int first = buffer.getInt();
    String headers = new String(bytes, Integer.BYTES, first, UTF_8);
    int start = Integer.BYTES + first;
    return new MessageBody(
        new String(bytes, start, bytes.length - start, UTF_8),
        first == 0 ? Map.of() : headersOf(headers));
  }

  public static String headersAsJson(Map<String, String> headers) {
    JsonObjectBuilder json = JSON.createObjectBuilder();
    new TreeMap<>(headers).forEach(json::add);
    return json.build().toString();
  }

  public static Map<String, String> headersOf(String json) {
    Map<String, String> headers = new TreeMap<>();
    try (JsonReader reader = JSON.createReader(new StringReader(json))) {
      JsonObject object = reader.readObject();
      object.forEach((name, value) -> headers.put(name, ((JsonString) value).getString()));
    }
    return headers;
  }
}
