package io.restante.web.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Properties;

/** The descriptions of the fields of requests and responses, and which fields are required. */
public final class Fields {

  private static final String ALL = "*";
  private static final Properties DESCRIPTIONS = read("descriptions.properties");
  private static final Properties REQUIRED = read("required.properties");

  private Fields() {}

  /** Returns the description of a field, or null if it has none. */
  public static String description(String schema, String field) {
    return DESCRIPTIONS.getProperty(schema + "." + field, DESCRIPTIONS.getProperty(field));
  }

  /** Returns true if a field is required. After {@code *}, a list has the optional fields. */
  public static boolean isRequired(String schema, String field) {
    List<String> listed = List.of(REQUIRED.getProperty(schema, "").split("\\s+", -1));
    return listed.contains(ALL) != listed.contains(field);
  }

  static Properties read(String resource) {
    try (Reader text = new InputStreamReader(Fields.class.getResourceAsStream(resource), UTF_8)) {
      Properties properties = new Properties();
      properties.load(text);
      return properties;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
