package io.restante.engine.body;

import io.restante.access.Protection;
import io.restante.content.AmqpForm;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes protected fields and headers from content. It reads JSON as a stream, and keeps the order
 * of fields and the spelling of numbers. Names are compared after their escapes are resolved.
 */
public final class ContentRedactor {
  /** The headers by which a CloudEvent says that its payload is text or bytes instead of JSON. */
  private static final String BASE64 = "data_base64";

  private static final String CONTENT_TYPE = "datacontenttype";

  private static final Pattern JSON_TYPE = Pattern.compile("(?i)[^/;]+/([^;]*\\+)?json *(;.*)?");
  private static final JsonProvider JSON = JsonProvider.provider();
  private static final JsonParserFactory PARSERS = JSON.createParserFactory(Map.of());

  private final JsonParser parser;
  private final StringBuilder copy = new StringBuilder();
  private boolean removed;

  private ContentRedactor(JsonParser parser) {
    this.parser = parser;
  }

  /** Returns content without the protected parts. A payload that is no JSON becomes null. */
  public static MessageBody apply(Protection parts, MessageBody content) {
    Map<String, String> headers = new TreeMap<>(content.headers());
    headers.keySet().removeIf(parts::hasHeader);
    boolean opaque = isOpaque(parts, content);
    if (opaque) {
      headers.remove(BASE64);
    }
    String payload = opaque ? "null" : withoutFields(parts, content.payload());
    AmqpForm amqp =
        content.amqp() == null
            ? null
            : AmqpMessage.read(content.amqp().bytes())
                .without(parts::hasHeader, payload.equals(content.payload()) ? null : payload);
    return new MessageBody(payload, headers, opaque ? null : content.contentType(), amqp);
  }

  /** Returns true if content has a protected field or header. */
  static boolean finds(Protection parts, MessageBody content) {
    Collection<String> headers =
        content.amqp() == null
            ? content.headers().keySet()
            : AmqpHeaders.names(AmqpMessage.read(content.amqp().bytes()));
    return headers.stream().anyMatch(parts::hasHeader)
        || !withoutFields(parts, content.payload()).equals(content.payload());
  }

  /** Returns true if fields are protected, but the payload is text or bytes. */
  static boolean isOpaque(Protection parts, MessageBody content) {
    if (content.contentType() != null) {
      return !parts.fields().isEmpty();
    }
    String type = content.headers().get(CONTENT_TYPE);
    return !parts.fields().isEmpty()
        && content.payload().stripLeading().startsWith("\"")
        && (content.headers().containsKey(BASE64)
            || (type != null && !JSON_TYPE.matcher(type).matches()));
  }

  /**
   * Returns JSON without the protected fields. If it has none, returns the same text. If it is
   * malformed, which session beans of the first release allowed, returns null as JSON.
   */
  public static String withoutFields(Protection parts, String json) {
    if (parts.fields().isEmpty()) {
      return json;
    }
    try (JsonParser parser = PARSERS.createParser(new StringReader(json))) {
      ContentRedactor redactor = new ContentRedactor(parser);
      redactor.value(
          parser.next(), parts.fields().stream().map(ContentRedactor::segments).toList());
      if (parser.hasNext()) {
        return "null";
      }
      return redactor.removed ? redactor.copy.toString() : json;
    } catch (RuntimeException malformed) {
      // The parser has no exception of its own for too many levels.
      return "null";
    }
  }

  private static List<String> segments(String pointer) {
    return Stream.of(pointer.substring(1).split("/", -1))
        .map(segment -> segment.replace("~1", "/").replace("~0", "~"))
        .toList();
  }

  /** Copies a value. Each path has the segments that lead from it to a protected field. */
  private void value(Event first, List<List<String>> paths) {
    switch (first) {
      case START_OBJECT -> object(paths);
      case START_ARRAY -> array(paths);
      case VALUE_STRING -> copy.append(JSON.createValue(parser.getString()));
      case VALUE_NUMBER -> copy.append(parser.getString());
      case VALUE_TRUE -> copy.append("true");
      case VALUE_FALSE -> copy.append("false");
      default -> copy.append("null");
    }
  }

  private void object(List<List<String>> paths) {
    int start = copy.append('{').length();
    while (parser.next() != Event.END_OBJECT) {
      String name = parser.getString();
      List<List<String>> below = below(paths, name);
      int before = copy.length();
      copy.append(before > start ? "," : "").append(JSON.createValue(name)).append(':');
      value(parser.next(), below);
      if (below.contains(List.<String>of())) {
        copy.setLength(before);
        removed = true;
      }
    }
    copy.append('}');
  }

  private void array(List<List<String>> paths) {
    copy.append('[');
    int index = 0;
    for (Event next = parser.next(); next != Event.END_ARRAY; next = parser.next(), index++) {
      copy.append(index > 0 ? "," : "");
      List<List<String>> below = paths.isEmpty() ? paths : below(paths, Integer.toString(index));
      int before = copy.length();
      value(next, below);
      if (below.contains(List.<String>of())) {
        // The later elements keep their numbers.
        copy.replace(before, copy.length(), "null");
        removed = true;
      }
    }
    copy.append(']');
  }

  /** Returns the rest of the paths that lead through a field or an element. */
  private static List<List<String>> below(List<List<String>> paths, String step) {
    return paths.isEmpty()
        ? paths
        : paths.stream()
            .filter(
                path ->
                    !path.isEmpty()
                        && (path.get(0).equals(step) || path.get(0).equals(Protection.ANY)))
            .map(path -> path.subList(1, path.size()))
            .toList();
  }
}
