package io.restante.engine.body;

import io.restante.access.Protection;
import io.restante.content.AmqpForm;
import jakarta.json.JsonException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes protected fields and headers from content. It reads JSON in place, and keeps the order of
 * fields and the spelling of values. Names are compared after their escapes are resolved.
 */
public final class ContentRedactor {
  /** The headers by which a CloudEvent says that its payload is text or bytes instead of JSON. */
  private static final String BASE64 = "data_base64";

  private static final String CONTENT_TYPE = "datacontenttype";

  private static final Pattern JSON_TYPE = Pattern.compile("(?i)[^/;]+/([^;]*\\+)?json *(;.*)?");

  /** Session beans of the first release had no limit, and each level needs room on the stack. */
  private static final int MAX_DEPTH = 1_000;

  private final String text;
  private final JsonCursor json;

  /** Null while the redactor only searches. */
  private final StringBuilder copy;

  private boolean hasFound;

  private ContentRedactor(String text, StringBuilder copy) {
    this.text = text;
    this.json = new JsonCursor(text);
    this.copy = copy;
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
    return new MessageBody(
        payload, headers, opaque ? null : content.contentType(), amqp, content.verifiedSender());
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
    List<List<String>> paths = parts.fields().stream().map(ContentRedactor::segments).toList();
    try {
      if (!new ContentRedactor(json, null).read(paths)) {
        return json;
      }
      StringBuilder copy = new StringBuilder(json.length());
      new ContentRedactor(json, copy).read(paths);
      return copy.toString();
    } catch (JsonException malformed) {
      return "null";
    }
  }

  private static List<String> segments(String pointer) {
    return Stream.of(pointer.substring(1).split("/", -1))
        .map(segment -> segment.replace("~1", "/").replace("~0", "~"))
        .toList();
  }

  /** Reads the whole text. Returns true if it has a protected field. */
  private boolean read(List<List<String>> paths) {
    value(paths, 1);
    if (json.peek() != JsonCursor.END) {
      throw new JsonException("The text has more than one value.");
    }
    return hasFound;
  }

  /** Copies a value. Each path has the segments that lead from it to a protected field. */
  private void value(List<List<String>> paths, int level) {
    if (level > MAX_DEPTH) {
      throw new JsonException("The text has too many levels.");
    }
    switch (json.peek()) {
      case '{' -> object(paths, level);
      case '[' -> array(paths, level);
      default -> copyFrom(json.skipScalar());
    }
  }

  private void object(List<List<String>> paths, int level) {
    append("{");
    String comma = "";
    for (boolean hasMore = json.enter('}'); hasMore; hasMore = json.hasNext('}')) {
      json.peek();
      int start = json.position();
      List<List<String>> below = below(paths, json.name());
      if (below.contains(List.<String>of())) {
        remove(level);
      } else {
        append(comma);
        copyFrom(start);
        value(below, level + 1);
        comma = ",";
      }
    }
    append("}");
  }

  private void array(List<List<String>> paths, int level) {
    append("[");
    int index = 0;
    for (boolean hasMore = json.enter(']'); hasMore; hasMore = json.hasNext(']'), index++) {
      append(index > 0 ? "," : "");
      List<List<String>> below = paths.isEmpty() ? paths : below(paths, Integer.toString(index));
      if (below.contains(List.<String>of())) {
        remove(level);
        // The later elements keep their numbers.
        append("null");
      } else {
        value(below, level + 1);
      }
    }
    append("]");
  }

  /** Passes a protected value. The search checks its syntax, so that its end is certain. */
  private void remove(int level) {
    hasFound = true;
    if (copy == null) {
      value(List.of(), level + 1);
    } else {
      json.skipValue();
    }
  }

  private void copyFrom(int start) {
    if (copy != null) {
      copy.append(text, start, json.position());
    }
  }

  private void append(String part) {
    if (copy != null) {
      copy.append(part);
    }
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
