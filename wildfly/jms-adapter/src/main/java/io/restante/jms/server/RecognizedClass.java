package io.restante.jms.server;

import java.util.List;
import java.util.stream.Stream;

/**
 * The classes of the server that the adapter recognizes by their names. The adapter has its own
 * check, because it starts without the EAR, and may be of another release.
 */
public enum RecognizedClass {
  /** Has the services of the server. */
  SERVICE_CONTAINER(
      "org.jboss.as.server",
      "org.jboss.as.server",
      "CurrentServiceContainer",
      "Connection factories with transactional = false join the transaction."),

  /** Binds a JNDI name, and keeps the definition of its value. */
  BINDER(
      "org.jboss.as.naming",
      "org.jboss.as.naming.service",
      "BinderService",
      "Connection factories with transactional = false join the transaction."),

  JMS_FACTORY_DEFINITION(
      "org.wildfly.extension.messaging-activemq",
      "org.wildfly.extension.messaging.activemq.deployment",
      "JMSConnectionFactoryDefinitionInjectionSource",
      "Connection factories with transactional = false join the transaction."),

  CONNECTOR_FACTORY_DEFINITION(
      "org.jboss.as.connector",
      "org.jboss.as.connector.deployers.ra",
      "ConnectionFactoryDefinitionInjectionSource",
      "Connection factories with NoTransaction join the transaction."),

  /** WildFly throws it instead of calling a bean, while it suspends or undeploys. */
  BEAN_UNAVAILABLE(
      "org.jboss.as.ejb3",
      "org.jboss.as.ejb3.component",
      "EJBComponentUnavailableException",
      "A suspension or an undeployment can cost a message one attempt.");

  private final String module;
  private final String packageName;
  private final String simpleName;
  private final String loss;

  RecognizedClass(String module, String packageName, String simpleName, String loss) {
    this.module = module;
    this.packageName = packageName;
    this.simpleName = simpleName;
    this.loss = loss;
  }

  /** Returns a warning for each class that the server lacks. */
  public static List<String> warnings() {
    return Stream.of(values())
        .filter(each -> !each.exists())
        .map(
            each ->
                "This server lacks the internals %s. %s Use a tested version of WildFly."
                    .formatted(each.simpleName, each.loss))
        .toList();
  }

  public boolean isClassOf(Object object) {
    return object.getClass().getSimpleName().equals(simpleName);
  }

  Class<?> load() throws ReflectiveOperationException {
    Class<?> modules =
        Class.forName(
            "org.jboss.modules.Module",
            false,
            RecognizedClass.class.getClassLoader().getClass().getClassLoader());
    Object boot = modules.getMethod("getBootModuleLoader").invoke(null);
    Object found = boot.getClass().getMethod("loadModule", String.class).invoke(boot, module);
    return Class.forName(
        packageName + "." + simpleName,
        false,
        (ClassLoader) modules.getMethod("getClassLoader").invoke(found));
  }

  private boolean exists() {
    try {
      var unused = load();
      return true;
    } catch (ReflectiveOperationException | LinkageError | RuntimeException missing) {
      return false;
    }
  }
}
