package io.restante.spring;

import java.lang.System.Logger.Level;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Finds the beans with listeners, and refuses a bean whose listeners would get no worker. */
final class ListenerBeans implements BeanPostProcessor {
  private static final System.Logger LOG = System.getLogger(ListenerBeans.class.getName());

  private final Map<Class<?>, Found> byClass = new ConcurrentHashMap<>();
  private final Set<String> created = ConcurrentHashMap.newKeySet();
  private volatile Set<String> found;

  /**
   * The annotations of one class.
   *
   * @param handlers the methods of the listener that the class itself is
   */
  record Found(
      Map<Method, RestanteListener> methods,
      Optional<RestanteListener> ofClass,
      Map<Method, RestanteHandler> handlers) {

    static Found in(Class<?> type) {
      Found found =
          new Found(
              methodsWith(RestanteListener.class, type),
              Optional.ofNullable(
                  AnnotatedElementUtils.findMergedAnnotation(type, RestanteListener.class)),
              methodsWith(RestanteHandler.class, type));
      if (found.ofClass.isPresent() == found.handlers.isEmpty()) {
        throw new IllegalStateException(
            type.getName()
                + " needs both @RestanteListener on the class, and @RestanteHandler on a method.");
      }
      return found;
    }

    boolean isEmpty() {
      return methods.isEmpty() && ofClass.isEmpty();
    }

    private static <A extends Annotation> Map<Method, A> methodsWith(
        Class<A> annotation, Class<?> type) {
      MethodIntrospector.MetadataLookup<A> lookup =
          method -> AnnotatedElementUtils.findMergedAnnotation(method, annotation);
      return MethodIntrospector.selectMethods(type, lookup);
    }
  }

  /** Returns the listeners by the name of their bean. */
  Map<String, Found> find(ConfigurableListableBeanFactory beans) {
    String[] names = beans.getBeanNamesForType(Object.class, true, false);
    for (String name : names) {
      if (hidesItsClass(beans, name)) {
        create(beans, name);
      }
    }
    Map<String, Found> listeners = new TreeMap<>();
    for (String name : names) {
      Class<?> type = AutoProxyUtils.determineTargetClass(beans, name);
      // The target of a scoped proxy is called through the proxy, which is a singleton.
      if (type != null && !ScopedProxyUtils.isScopedTarget(name) && !listenersOf(type).isEmpty()) {
        if (!beans.isSingleton(name)) {
          throw withoutWorker(name);
        }
        listeners.put(name, listenersOf(type));
      }
    }
    found = Set.copyOf(listeners.keySet());
    created.forEach(this::requireFound);
    return listeners;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!listenersOf(AopProxyUtils.ultimateTargetClass(bean)).isEmpty()) {
      String visible =
          ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
      if (found == null) {
        created.add(visible);
      } else {
        requireFound(visible);
      }
    }
    return bean;
  }

  private void requireFound(String name) {
    if (!found.contains(name)) {
      throw withoutWorker(name);
    }
  }

  private Found listenersOf(Class<?> type) {
    return byClass.computeIfAbsent(type, Found::in);
  }

  /** Returns true for a lazy singleton of the application whose method declares no class. */
  private static boolean hidesItsClass(ConfigurableListableBeanFactory beans, String name) {
    if (beans.containsSingleton(name)
        || !beans.containsBeanDefinition(name)
        || !(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)
        || !definition.isSingleton()) {
      return false;
    }
    Method factory = definition.getResolvedFactoryMethod();
    if (factory != null
        && factory.getDeclaringClass().getName().startsWith("org.springframework.")) {
      return false;
    }
    Class<?> type = beans.getType(name, false);
    return type == null || type == Object.class || Modifier.isAbstract(type.getModifiers());
  }

  /** A bean may be lazy because it cannot be created yet, so a failure does not end the start. */
  private static void create(ConfigurableListableBeanFactory beans, String name) {
    try {
      beans.getBean(name);
    } catch (BeansException failure) {
      LOG.log(
          Level.WARNING,
          "The lazy bean " + name + " cannot be created. If it has listeners, they do not start.",
          failure);
    }
  }

  private static IllegalStateException withoutWorker(String name) {
    return new IllegalStateException(
        "The listeners of the bean "
            + name
            + " cannot start. Make it a singleton, and declare it by its class.");
  }
}
