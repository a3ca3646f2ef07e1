package io.restante.engine.body;

import io.restante.access.Protection;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;

/** The column {@code protection} of queues, topics and collections: JSON, or null for none. */
public final class ProtectionColumn {
  private static final JsonProvider JSON = JsonProvider.provider();

  private ProtectionColumn() {}

  public static String write(Protection protection) {
    return protection.isEmpty()
        ? null
        : JSON.createObjectBuilder()
            .add("fields", JSON.createArrayBuilder(protection.fields()))
            .add("headers", JSON.createArrayBuilder(protection.headers()))
            .build()
            .toString();
  }

  public static Protection read(String column) {
    if (column == null) {
      return Protection.NONE;
    }
    try (JsonReader reader = JSON.createReader(new StringReader(column))) {
      JsonObject parts = reader.readObject();
      return new Protection(
          parts.getJsonArray("fields").getValuesAs(JsonString::getString),
          parts.getJsonArray("headers").getValuesAs(JsonString::getString));
    }
  }
}
