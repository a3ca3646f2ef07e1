package io.restante.jms.server;

import java.util.List;
import java.util.stream.Stream;

/**
 * The classes of the server that the adapter recognizes by their names. The adapter has its own
 * check, because it starts without the EAR, and may be of another release.
 */
public enum RecognizedClass {
  /** Starts a connection factory that an application has defined. */
  FACTORY_ACTIVATOR(
      "org.jboss.as.connector",
      "org.jboss.as.connector.services.resourceadapters",
      "ResourceAdapterActivatorService",
      "Connection factories with transactional = false join the transaction."),

  MANAGER_WITHOUT_TRANSACTIONS(
      "org.jboss.ironjacamar.impl",
      "org.jboss.jca.core.connectionmanager.notx",
      "NoTxConnectionManagerImpl",
      "Connection factories with transactional = false join the transaction."),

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

  /** Returns true if this class, or a class nested in it, is on the stack of the thread. */
  public boolean isCalling() {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getClassName().contains("." + simpleName)));
  }

  private boolean exists() {
    try {
      Class<?> modules =
          Class.forName(
              "org.jboss.modules.Module",
              false,
              RecognizedClass.class.getClassLoader().getClass().getClassLoader());
      Object boot = modules.getMethod("getBootModuleLoader").invoke(null);
      Object found = boot.getClass().getMethod("loadModule", String.class).invoke(boot, module);
      Class.forName(
          packageName + "." + simpleName,
          false,
          (ClassLoader) modules.getMethod("getClassLoader").invoke(found));
      return true;
    } catch (ReflectiveOperationException | LinkageError | RuntimeException missing) {
      return false;
    }
  }
}
