package io.restante.spring;

import io.restante.client.mapper.PayloadMapper;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** Reads the listeners of all beans. */
record ListenerDefinitions(ConfigurableApplicationContext context, PayloadMapper mapper) {

  /** Returns the listeners by their ids. */
  Map<String, ListenerDefinition> read() {
    Map<String, ListenerDefinition> byId = new TreeMap<>();
    context
        .getBean(ListenerBeans.class)
        .find(context.getBeanFactory())
        .forEach(
            (bean, found) -> {
              found
                  .methods()
                  .forEach(
                      (method, annotation) ->
                          add(
                              byId,
                              nameOf(bean, method),
                              annotation,
                              Handlers.of(method(bean, method))));
              found
                  .ofClass()
                  .ifPresent(annotation -> add(byId, bean, annotation, handlers(bean, found)));
            });
    return byId;
  }

  private void add(
      Map<String, ListenerDefinition> byId,
      String name,
      RestanteListener annotation,
      Handlers handlers) {
    ListenerDefinition listener =
        new ListenerDefinition(
            annotation, handlers, context.getEnvironment(), context.getBean(Traces.class));
    if (byId.put(listener.id().orElse(name), listener) != null) {
      throw handlers.invalid("has the id of another listener.");
    }
  }

  private Handlers handlers(String bean, ListenerBeans.Found found) {
    Map<ListenerMethod, RestanteHandler> methods = new LinkedHashMap<>();
    found.handlers().forEach((method, annotation) -> methods.put(method(bean, method), annotation));
    return Handlers.of(methods, context.getEnvironment()::resolveRequiredPlaceholders);
  }

  private ListenerMethod method(String name, Method method) {
    Object bean = context.getBean(name);
    return new ListenerMethod(
        bean, typeOf(name, bean, method), method, mapper, context.getBeanFactory());
  }

  /** If the class of a bean is generic, only its declaration has the types. */
  private ResolvableType typeOf(String name, Object bean, Method method) {
    Class<?> actual = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
    if (actual.getTypeParameters().length > 0 && context.containsBeanDefinition(name)) {
      ResolvableType declared =
          context.getBeanFactory().getMergedBeanDefinition(name).getResolvableType();
      if (method.getDeclaringClass().isAssignableFrom(declared.toClass())) {
        return declared;
      }
    }
    return ResolvableType.forClass(actual);
  }

  /** Includes the parameters, because methods can be overloaded. */
  private static String nameOf(String bean, Method method) {
    List<String> parameters =
        Stream.of(method.getParameterTypes()).map(Class::getTypeName).toList();
    return "%s.%s(%s)".formatted(bean, method.getName(), String.join(",", parameters));
  }
}
