package io.restante.jms.bean;

import jakarta.resource.ResourceException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Refuses an MDB that has the settings of the inbox guard, but not its interceptor. The guard's own
 * check needs CDI. This module sees neither annotation, so it compares their names.
 */
final class InboxGuardCheck {
  private static final String SETTINGS = "io.restante.inbox.guard.InboxGuarded";
  private static final String INTERCEPTORS = "jakarta.interceptor.Interceptors";
  private static final String GUARD = "io.restante.inbox.guard.InboxGuard";

  private InboxGuardCheck() {}

  static void require(Class<?> bean) throws ResourceException {
    if (Arrays.stream(bean.getAnnotations())
            .anyMatch(each -> each.annotationType().getName().equals(SETTINGS))
        && !hasGuard(bean)) {
      throw new ResourceException(
          bean.getName()
              + " has @InboxGuarded without the guard, so it would handle each duplicate. Add @Interceptors(InboxGuard.class).");
    }
  }

  private static boolean hasGuard(Class<?> bean) {
    return Stream.<AnnotatedElement>concat(withSuperclasses(bean), Arrays.stream(bean.getMethods()))
        .flatMap(element -> Arrays.stream(element.getAnnotations()))
        .filter(each -> each.annotationType().getName().equals(INTERCEPTORS))
        .flatMap(InboxGuardCheck::classesOf)
        .flatMap(InboxGuardCheck::withSuperclasses)
        .anyMatch(interceptor -> interceptor.getName().equals(GUARD));
  }

  private static Stream<Class<?>> classesOf(Annotation interceptors) {
    try {
      return Arrays.stream(
          (Class<?>[]) interceptors.annotationType().getMethod("value").invoke(interceptors));
    } catch (ReflectiveOperationException failure) {
      throw new LinkageError("@Interceptors has no value.", failure);
    }
  }

  private static Stream<Class<?>> withSuperclasses(Class<?> type) {
    return Stream.iterate(type, Objects::nonNull, Class::getSuperclass);
  }
}
