package io.restante.platform.config;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import java.lang.reflect.Field;

/** Does the work of the container for a bean in a unit test. */
public final class Injection {
  private Injection() {}

  /** Sets each injected field to the part of its type. The other fields stay null. */
  public static <T> T inject(T bean, Object... parts) {
    for (Class<?> type = bean.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (field.isAnnotationPresent(Inject.class) || field.isAnnotationPresent(Resource.class)) {
          fill(bean, field, parts);
        }
      }
    }
    return bean;
  }

  private static void fill(Object bean, Field field, Object[] parts) {
    for (Object part : parts) {
      if (field.getType().isInstance(part)) {
        try {
          field.setAccessible(true);
          field.set(bean, part);
        } catch (IllegalAccessException e) {
          throw new LinkageError(field + " cannot be injected.", e);
        }
      }
    }
  }
}
