package io.restante.inbox.guard;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import jakarta.interceptor.Interceptors;
import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A CDI extension that fails the deployment of a bean that has {@link InboxGuarded} without {@link
 * InboxGuard}. Such a bean would handle each duplicate. The server finds this class by itself.
 */
public class InterceptorCheck implements Extension {
  <T> void check(@Observes ProcessInjectionTarget<T> component) {
    Class<T> bean = component.getAnnotatedType().getJavaClass();
    if (bean.isAnnotationPresent(InboxGuarded.class) && !hasGuard(bean)) {
      throw new IllegalStateException(
          bean.getName()
              + " has @InboxGuarded without the guard, so it would handle each duplicate. Add @Interceptors(InboxGuard.class).");
    }
  }

  private static boolean hasGuard(Class<?> bean) {
    return Stream.<AnnotatedElement>concat(
            Stream.<Class<?>>iterate(bean, Objects::nonNull, Class::getSuperclass),
            Arrays.stream(bean.getMethods()))
        .map(element -> element.getAnnotation(Interceptors.class))
        .filter(Objects::nonNull)
        .flatMap(named -> Arrays.<Class<?>>stream(named.value()))
        .anyMatch(InboxGuard.class::isAssignableFrom);
  }
}
