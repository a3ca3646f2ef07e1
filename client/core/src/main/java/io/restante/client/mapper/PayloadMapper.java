package io.restante.client.mapper;

import java.lang.reflect.Type;

/**
 * Converts between the objects of an application and JSON. It must be thread-safe. {@link
 * Jackson2Mapper} and {@link Jackson3Mapper} implement it.
 */
public interface PayloadMapper {
  /** Returns the mapper of a client that has none. It throws {@link IllegalStateException}. */
  static PayloadMapper none() {
    return new MissingMapper();
  }

  /** Returns the JSON of a value. */
  String write(Object value);

  /** Reads JSON in UTF-8 as a type, which may be generic. Throws if the JSON does not fit. */
  Object read(byte[] json, Type type);

  /** Reads JSON in UTF-8 as a class. */
  @SuppressWarnings("unchecked") // Class.cast would refuse the value for a primitive type.
  default <T> T readAs(byte[] json, Class<T> type) {
    return (T) read(json, type);
  }
}
