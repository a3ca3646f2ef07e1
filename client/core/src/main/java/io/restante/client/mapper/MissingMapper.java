package io.restante.client.mapper;

import java.lang.reflect.Type;

/** Says how to set a mapper. */
final class MissingMapper implements PayloadMapper {
  @Override
  public String write(Object value) {
    throw missing();
  }

  @Override
  public Object read(byte[] json, Type type) {
    throw missing();
  }

  private static IllegalStateException missing() {
    return new IllegalStateException(
        "Typed payloads need a mapper. Set one with RestanteClient.builder().mapper(…).");
  }
}
