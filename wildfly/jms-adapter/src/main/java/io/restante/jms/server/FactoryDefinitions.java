package io.restante.jms.server;

import jakarta.resource.spi.TransactionSupport.TransactionSupportLevel;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Reads what an application has written in the definition of a connection factory. WildFly tells
 * the adapter {@code NoTransaction} both for a choice and for the default of a definition. Only the
 * service that binds the factory keeps the definition as it was written.
 */
public final class FactoryDefinitions {
  private static final Logger LOG = Logger.getLogger(FactoryDefinitions.class);
  private static final String JNDI_SERVICES = "jboss.naming.context.java";

  private FactoryDefinitions() {}

  /**
   * Returns true if the definition of a bound factory has {@code transactional = false}, or names
   * {@code NoTransaction}. Returns false if the server does not show it, because a factory that
   * joins the transaction loses no message.
   */
  public static boolean refusesTransactions(Object factory) {
    try {
      for (Object binder : binders()) {
        Object definition = binder.getClass().getMethod("getSource").invoke(binder);
        if (definition != null && saysNoTransaction(definition) && binds(binder, factory)) {
          return true;
        }
      }
    } catch (ReflectiveOperationException | LinkageError | RuntimeException missing) {
      LOG.warn(
          "This server does not show the definition of a connection factory, so the factory joins the transaction. Use a tested version of WildFly.",
          missing);
    }
    return false;
  }

  private static boolean saysNoTransaction(Object definition) throws ReflectiveOperationException {
    if (RecognizedClass.JMS_FACTORY_DEFINITION.isClassOf(definition)) {
      return field(definition, "transactional").equals(false);
    }
    return RecognizedClass.CONNECTOR_FACTORY_DEFINITION.isClassOf(definition)
        && field(definition, "transactionSupport") == TransactionSupportLevel.NoTransaction;
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private static boolean binds(Object binder, Object factory) throws ReflectiveOperationException {
    Method value = binder.getClass().getMethod("getValue");
    Method reference = value.getReturnType().getMethod("getReference");
    Method instance = reference.getReturnType().getMethod("getInstance");
    try {
      return factory.equals(instance.invoke(reference.invoke(value.invoke(binder))));
    } catch (InvocationTargetException notStarted) {
      // The archive of another factory is being deployed or undeployed.
      return false;
    }
  }

  /** The classes of the container are not public, so the methods come from its interfaces. */
  private static List<Object> binders() throws ReflectiveOperationException {
    Method current = RecognizedClass.SERVICE_CONTAINER.load().getMethod("getServiceContainer");
    Object container = current.invoke(null);
    List<Object> binders = new ArrayList<>();
    for (Object name :
        (List<?>) current.getReturnType().getMethod("getServiceNames").invoke(container)) {
      if (!name.toString().contains(JNDI_SERVICES)) {
        continue;
      }
      Method find = current.getReturnType().getMethod("getService", name.getClass());
      Object controller = find.invoke(container, name);
      try {
        Object service =
            controller == null
                ? null
                : find.getReturnType().getMethod("getService").invoke(controller);
        if (service != null && RecognizedClass.BINDER.isClassOf(service)) {
          binders.add(service);
        }
      } catch (InvocationTargetException hidden) {
        // Only services of the older kind show themselves, and each binder is of that kind.
      }
    }
    return binders;
  }
}
