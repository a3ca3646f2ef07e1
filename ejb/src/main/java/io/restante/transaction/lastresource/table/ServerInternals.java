package io.restante.transaction.lastresource.table;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.sql.DataSource;
import javax.transaction.xa.XAResource;

/**
 * Reaches the enlisted resources and the pools inside WildFly, Narayana and IronJacamar. The EAR
 * does not see their classes, so each call is by reflection, and throws {@link Missing} if it
 * fails.
 */
final class ServerInternals {
  /** The services of the datasources in archives, and of those in the server's configuration. */
  private static final List<String> DATASOURCES =
      List.of("jboss.data-source.\"", "org.wildfly.data-source.");

  private final TransactionManager transactions;
  private final TransactionSynchronizationRegistry registry;
  private final Map<Signature, Optional<Method>> methods = new ConcurrentHashMap<>();

  /** Has only classes of the server, so it keeps no class loader of an application. */
  private final Map<Signature, Optional<Field>> fields = new ConcurrentHashMap<>();

  private record Signature(Class<?> type, String name, int parameters) {}

  /** The server is of another version, or has JTS. */
  static final class Missing extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Missing(String what, Throwable cause) {
      super(
          "This server does not show the datasources of a transaction: " + what + " has failed.",
          cause);
    }
  }

  ServerInternals(TransactionManager transactions, TransactionSynchronizationRegistry registry) {
    this.transactions = transactions;
    this.registry = registry;
  }

  /** Returns Narayana's form of the thread's transaction. */
  Object transaction() {
    try {
      return call(transactions.getTransaction(), "getProviderInterface", Object.class);
    } catch (SystemException failure) {
      throw new Missing("getTransaction", failure);
    }
  }

  /** Returns the enlisted resources. Each connection of a pool always has the same one. */
  List<Object> resources(Object transaction) {
    return List.copyOf(((Map<?, ?>) call(transaction, "getResources")).keySet());
  }

  /** Returns the errors of a commit, which its status may not show. */
  List<Throwable> failures(Object transaction) {
    return ((List<?>) call(transaction, "getDeferredThrowables"))
        .stream().map(Throwable.class::cast).toList();
  }

  /**
   * Returns true if the last synchronization of the thread's transaction, apart from those of the
   * pools, is nested in a class. Returns false if that is unknown.
   */
  boolean hasLastSynchronizationOf(Class<?> owner) {
    try {
      List<?> all = (List<?>) read(registry.getResource(read(registry, "key")), "preJcaSyncs");
      return all.get(all.size() - 1).getClass().getNestHost() == owner;
    } catch (ReflectiveOperationException | RuntimeException unknown) {
      return false;
    }
  }

  private Object read(Object target, String name) throws IllegalAccessException {
    return field(target.getClass(), name).get(target);
  }

  private Field field(Class<?> type, String name) {
    return fields
        .computeIfAbsent(
            new Signature(type, name, 0),
            same ->
                Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                    .filter(field -> field.getName().equals(name) && field.trySetAccessible())
                    .findFirst())
        .orElseThrow(() -> new Missing(name, null));
  }

  /** Returns the JNDI name of a resource, or else the name of its class. */
  String nameOf(Object resource) {
    return isOfPool(resource)
        ? String.valueOf(call(resource, "getJndiName"))
        : resource.getClass().getName();
  }

  boolean isOfPool(Object resource) {
    return resource.getClass().getName().startsWith("org.jboss.jca.");
  }

  boolean isXa(Object resource) {
    return !resource.getClass().getName().startsWith("org.jboss.jca.core.tx.jbossts.Local");
  }

  /** Returns the field through which an enlisted XA resource of a pool calls its connection. */
  XaDelegate delegateOf(Object resource) {
    return new XaDelegate(resource, field(resource.getClass(), "xaResource"));
  }

  record XaDelegate(Object resource, Field field) {
    XAResource get() {
      try {
        return (XAResource) field.get(resource);
      } catch (IllegalAccessException failure) {
        throw new Missing(field.getName(), failure);
      }
    }

    /** Has no effect if the field has another object than the expected one. */
    @SuppressWarnings("ReferenceEquality")
    void replace(XAResource expected, XAResource next) {
      try {
        if (get() == expected) {
          field.set(resource, next);
        }
      } catch (IllegalAccessException failure) {
        throw new Missing(field.getName(), failure);
      }
    }
  }

  /** Returns the connection of the driver behind a handle of a pool. */
  Connection underlying(Connection handle) {
    return (Connection) call(handle, "getUnderlyingConnection");
  }

  /** Returns the running datasources with a JNDI name. Each application can have its own. */
  List<PooledDatasource> datasources(String name) {
    Object services = services();
    Set<Object> seen = new HashSet<>();
    List<PooledDatasource> found = new ArrayList<>();
    for (Object service : (List<?>) call(services, "getServiceNames")) {
      if (DATASOURCES.stream().anyMatch(call(service, "getCanonicalName").toString()::startsWith)) {
        Object controller = call(services, "getService", service);
        if (controller != null
            && isUp(controller)
            && seen.add(controller)
            && isDatasource(controller)) {
          found.add(new PooledDatasource(controller));
        }
      }
    }
    return found.stream().filter(datasource -> datasource.name.equals(name)).toList();
  }

  /** A datasource with its pool. */
  final class PooledDatasource implements DecisionDatasource {
    private final Object controller;
    private final DataSource handles;
    private final Object connections;
    private final ManagedConnectionFactory factory;
    private final String name;

    private PooledDatasource(Object controller) {
      this.controller = controller;
      Object service = call(controller, "getService");
      handles = (DataSource) call(service, "getValue");
      connections = ((Object[]) call(call(service, "getDeploymentMD"), "getConnectionManagers"))[0];
      factory = (ManagedConnectionFactory) call(connections, "getManagedConnectionFactory");
      name = String.valueOf(call(connections, "getJndiName"));
    }

    /** Returns an object that is the same as long as the datasource runs. */
    Object key() {
      return handles;
    }

    /** Returns true if a resource of the thread's transaction has the usual login of this pool. */
    boolean isEnlistedAs(Object resource) {
      return listener()
          .filter(listener -> resource.equals(call(listener, "getXAResource")))
          .map(listener -> call(call(listener, "getManagedConnection"), "getProperties"))
          .filter(
              login ->
                  login.equals(call(factory, "getConnectionProperties", login, subject(), null)))
          .isPresent();
    }

    /**
     * Returns what lets the pool close the connection of the thread's transaction when it returns.
     */
    Runnable retirement() {
      Optional<Object> member = listener();
      return () ->
          member.ifPresent(
              listener -> {
                Enum<?> state = (Enum<?>) call(listener, "getState");
                if (state.name().equals("NORMAL")) {
                  call(listener, "setState", call(state, "valueOf", "DESTROY"));
                }
              });
    }

    /** Returns the pool's record of the connection that the thread's transaction has. */
    private Optional<Object> listener() {
      return ((Map<?, ?>) call(call(connections, "getPool"), "getManagedConnectionPools"))
          .values().stream().map(registry::getResource).filter(Objects::nonNull).findAny();
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public Connection ofTransaction() throws SQLException {
      return handles.getConnection();
    }

    @Override
    public OpenedConnection open() throws SQLException {
      try {
        ManagedConnection opened = factory.createManagedConnection(subject(), null);
        return new OpenedConnection(
            (Connection) call(opened, "getRealConnection"), opened::destroy);
      } catch (ResourceException failure) {
        throw new SQLException(failure);
      }
    }

    @Override
    public boolean isUp() {
      return ServerInternals.this.isUp(controller)
          && handles.equals(call(call(controller, "getService"), "getValue"));
    }

    private Subject subject() {
      return (Subject) call(connections, "getSubject");
    }
  }

  /** Other services have similar names. The container refuses to show some of them. */
  private boolean isDatasource(Object controller) {
    try {
      return method(call(controller, "getService").getClass(), "getDeploymentMD", 0).isPresent();
    } catch (Missing refused) {
      return false;
    }
  }

  private boolean isUp(Object controller) {
    return call(controller, "getState").toString().equals("UP");
  }

  private Object services() {
    try {
      // The loader of deployments is a class of the module that has the container.
      Object loader =
          call(call(ServerInternals.class.getClassLoader(), "getModule"), "getModuleLoader");
      return Class.forName(
              "org.jboss.as.server.CurrentServiceContainer",
              true,
              loader.getClass().getClassLoader())
          .getMethod("getServiceContainer")
          .invoke(null);
    } catch (ReflectiveOperationException failure) {
      throw new Missing("CurrentServiceContainer", failure);
    }
  }

  private Object call(Object target, String name, Object... arguments) {
    try {
      return method(target.getClass(), name, arguments.length)
          .orElseThrow()
          .invoke(target, arguments);
    } catch (ReflectiveOperationException | RuntimeException failure) {
      throw new Missing(name, failure);
    }
  }

  private Optional<Method> method(Class<?> type, String name, int parameters) {
    return methods.computeIfAbsent(
        new Signature(type, name, parameters),
        same ->
            Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                .filter(
                    method ->
                        method.getName().equals(name) && method.getParameterCount() == parameters)
                .filter(Method::trySetAccessible)
                .findFirst());
  }
}
