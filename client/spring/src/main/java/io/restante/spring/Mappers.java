package io.restante.spring;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.client.mapper.Jackson2Mapper;
import io.restante.client.mapper.Jackson3Mapper;
import io.restante.client.mapper.PayloadMapper;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the application's Jackson: version 3 in Spring Boot 4, and version 2 in Spring Boot 3. Each
 * has its own class here, because the other one may be absent.
 */
final class Mappers {
  private Mappers() {}

  static PayloadMapper of(BeanFactory beans) {
    Optional<PayloadMapper> mapper = Optional.empty();
    if (isPresent("tools.jackson.databind.json.JsonMapper")) {
      mapper = Version3.of(beans);
    }
    if (mapper.isEmpty() && isPresent("com.fasterxml.jackson.databind.ObjectMapper")) {
      mapper = Version2.of(beans);
    }
    return mapper.orElseThrow(
        () ->
            new IllegalStateException(
                "Restante needs one primary mapper of Jackson, or a PayloadMapper bean."));
  }

  private static boolean isPresent(String name) {
    return ClassUtils.isPresent(name, Mappers.class.getClassLoader());
  }

  private static final class Version3 {
    static Optional<PayloadMapper> of(BeanFactory beans) {
      return Optional.ofNullable(beans.getBeanProvider(JsonMapper.class).getIfUnique())
          .map(Jackson3Mapper::new);
    }
  }

  private static final class Version2 {
    static Optional<PayloadMapper> of(BeanFactory beans) {
      return Optional.ofNullable(beans.getBeanProvider(ObjectMapper.class).getIfUnique())
          .map(Jackson2Mapper::new);
    }
  }
}
