package io.restante.engine.prepared;

import io.restante.platform.database.JsonList;
import io.restante.platform.keys.KeyedDigest;
import jakarta.json.Json;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonString;
import java.io.StringReader;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Holds the values of a {@linkplain PreparedCommit prepared commit} that only its recovery reads.
 * They are stored as a JSON array of texts. A value behind the last one is null, so a later release
 * can append some.
 */
public final class RecoveryFacts {
  private static final JsonReaderFactory JSON = Json.createReaderFactory(Map.of());

  private final List<String> values;

  private RecoveryFacts(List<String> values) {
    this.values = values;
  }

  /** Takes texts, numbers, flags, instants, digests and nulls. */
  public static RecoveryFacts of(Object... values) {
    return new RecoveryFacts(
        Stream.of(values)
            .map(
                value ->
                    value instanceof KeyedDigest digest
                        ? HexFormat.of().formatHex(digest.toBytes())
                        : Objects.toString(value, null))
            .toList());
  }

  static RecoveryFacts parse(String json) {
    try (JsonReader reader = JSON.createReader(new StringReader(json))) {
      return new RecoveryFacts(
          reader.readArray().stream()
              .map(value -> value instanceof JsonString text ? text.getString() : null)
              .toList());
    }
  }

  public String text(int index) {
    return index < values.size() ? values.get(index) : null;
  }

  /** Returns a value, or null. */
  public <T> T get(int index, Function<String, T> parser) {
    return text(index) == null ? null : parser.apply(text(index));
  }

  public KeyedDigest digest(int index) {
    return KeyedDigest.stored(HexFormat.of().parseHex(text(index)));
  }

  String json() {
    return JsonList.of(values, (value, json) -> JsonList.write(json, value));
  }
}
