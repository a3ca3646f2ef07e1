package io.restante.client.mapper;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.util.Objects;

/**
 * Converts with Jackson 2. The application needs {@code
 * com.fasterxml.jackson.core:jackson-databind}.
 */
public final class Jackson2Mapper implements PayloadMapper {
  private final ObjectMapper jackson;

  public Jackson2Mapper(ObjectMapper jackson) {
    this.jackson = Objects.requireNonNull(jackson);
  }

  @Override
  public String write(Object value) {
    try {
      return jackson.writeValueAsString(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Object read(byte[] json, Type type) {
    try {
      return jackson.readValue(json, jackson.constructType(type));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
