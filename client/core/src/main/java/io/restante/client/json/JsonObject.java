package io.restante.client.json;

import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An immutable JSON object. If a field is absent or {@code null}, a getter returns null, false or
 * an empty collection. If it has another type, the getter throws an {@link
 * IllegalArgumentException}.
 */
public final class JsonObject {
  public static final JsonObject EMPTY = new JsonObject(Map.of());

  /** The JSON text of each field. */
  private final Map<String, String> fields;

  private JsonObject(Map<String, String> fields) {
    this.fields = fields;
  }

  public static JsonObject parse(String json) {
    return new JsonObject(JsonText.fields(json));
  }

  /** Returns an object with one field: see {@link #with}. */
  public static JsonObject of(String name, Object value) {
    return EMPTY.with(name, value);
  }

  /**
   * Returns this object with a field.
   *
   * @param value a string, number, boolean, enum, instant, array of bytes, {@code JsonObject}, or a
   *     collection or map of them. Null changes nothing
   */
  public JsonObject with(String name, Object value) {
    return value == null ? this : put(name, write(value));
  }

  /** Returns this object with a field whose value is a JSON text. Null changes nothing. */
  public JsonObject withJson(String name, String json) {
    return json == null ? this : put(name, JsonText.requireValue(name, json));
  }

  public Set<String> names() {
    return Collections.unmodifiableSet(fields.keySet());
  }

  public boolean has(String name) {
    return !fields.getOrDefault(name, "null").equals("null");
  }

  /** Returns the value as a JSON text, or null if the field is absent. */
  public String json(String name) {
    return fields.get(name);
  }

  public String text(String name) {
    return read(name, JsonText::unquote);
  }

  public Long number(String name) {
    return read(name, Long::valueOf);
  }

  public Integer integer(String name) {
    return read(name, Integer::valueOf);
  }

  public Double decimal(String name) {
    return read(name, Double::valueOf);
  }

  public boolean flag(String name) {
    return "true".equals(json(name));
  }

  public Instant instant(String name) {
    return has(name) ? Instant.parse(text(name)) : null;
  }

  /** Returns the bytes of a field in base64. */
  public byte[] bytes(String name) {
    return has(name) ? Base64.getDecoder().decode(text(name)) : null;
  }

  /** Returns null also for a name that the enum lacks, because a newer server may have more. */
  public <E extends Enum<E>> E constant(String name, Class<E> type) {
    String text = text(name);
    for (E constant : type.getEnumConstants()) {
      if (constant.name().equals(text)) {
        return constant;
      }
    }
    return null;
  }

  public JsonObject object(String name) {
    return read(name, JsonObject::parse);
  }

  /** Returns an object, converted. */
  public <T> T object(String name, Function<JsonObject, T> reader) {
    return read(name, reader.compose(JsonObject::parse));
  }

  public List<JsonObject> objects(String name) {
    return objects(name, Function.identity());
  }

  /** Returns the objects of an array, each converted. */
  public <T> List<T> objects(String name, Function<JsonObject, T> reader) {
    return has(name)
        ? JsonText.objects(json(name)).stream().map(JsonObject::new).map(reader).toList()
        : List.of();
  }

  public List<String> texts(String name) {
    return has(name)
        ? JsonText.elements(json(name)).stream().map(JsonText::unquote).toList()
        : List.of();
  }

  /** Returns an object whose values are strings, such as the headers of a message. */
  public Map<String, String> textMap(String name) {
    JsonObject object = has(name) ? object(name) : EMPTY;
    return object.names().stream().collect(Collectors.toUnmodifiableMap(key -> key, object::text));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof JsonObject object && fields.equals(object.fields);
  }

  @Override
  public int hashCode() {
    return fields.hashCode();
  }

  /** Returns the JSON text. */
  @Override
  public String toString() {
    return fields.entrySet().stream()
        .map(field -> JsonText.quote(field.getKey()) + ':' + field.getValue())
        .collect(Collectors.joining(",", "{", "}"));
  }

  private <T> T read(String name, Function<String, T> reader) {
    return has(name) ? reader.apply(json(name)) : null;
  }

  private JsonObject put(String name, String json) {
    Map<String, String> changed = new LinkedHashMap<>(fields);
    changed.put(name, json);
    return new JsonObject(changed);
  }

  private static String write(Object value) {
    if (value instanceof String || value instanceof Enum<?> || value instanceof Instant) {
      return JsonText.quote(value.toString());
    }
    if (value instanceof Number || value instanceof Boolean || value instanceof JsonObject) {
      return value.toString();
    }
    if (value instanceof byte[] bytes) {
      return '"' + Base64.getEncoder().encodeToString(bytes) + '"';
    }
    if (value instanceof Collection<?> elements) {
      return elements.stream().map(JsonObject::write).collect(Collectors.joining(",", "[", "]"));
    }
    if (value instanceof Map<?, ?> entries) {
      Map<String, String> sorted = new TreeMap<>();
      entries.forEach((name, entry) -> sorted.put(name.toString(), write(entry)));
      return new JsonObject(sorted).toString();
    }
    throw new IllegalArgumentException("JSON has no form for " + value.getClass().getName() + ".");
  }
}
