package io.restante.client.mapper;

import java.lang.reflect.Type;
import java.util.Objects;
import tools.jackson.databind.ObjectMapper;

/** Converts with Jackson 3. The application needs {@code tools.jackson.core:jackson-databind}. */
public final class Jackson3Mapper implements PayloadMapper {
  private final ObjectMapper jackson;

  public Jackson3Mapper(ObjectMapper jackson) {
    this.jackson = Objects.requireNonNull(jackson);
  }

  @Override
  public String write(Object value) {
    return jackson.writeValueAsString(value);
  }

  @Override
  public Object read(byte[] json, Type type) {
    return jackson.readValue(json, jackson.constructType(type));
  }
}
