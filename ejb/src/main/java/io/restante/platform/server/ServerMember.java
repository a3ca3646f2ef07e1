package io.restante.platform.server;

import static io.restante.platform.server.ServerFeature.ARTEMIS;
import static io.restante.platform.server.ServerFeature.DATASOURCES;
import static io.restante.platform.server.ServerFeature.FAST_COMMITS;
import static io.restante.platform.server.ServerFeature.HTTP2_PINGS;
import static io.restante.platform.server.ServerFeature.POOL_FLUSHES;
import static io.restante.platform.server.ServerFeature.TIMER_WATCHDOG;
import static io.restante.platform.server.ServerFeature.TRANSACTIONS;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The methods and fields of the server that the EAR uses by name. A call looks for the member in
 * the class of its target. {@link InternalsCheck} looks in the same way in the declared class.
 */
public enum ServerMember {
  UNDERLYING_CONNECTION(TRANSACTIONS, ServerClass.HANDLE, "getUnderlyingConnection", 0),
  COMMIT_MARKABLE_NAMES(TRANSACTIONS, ServerClass.NARAYANA, "commitMarkableResourceJNDINames"),
  NODE_IDENTIFIER(TRANSACTIONS, ServerClass.TRANSACTION_CONTROL, "getXANodeName", 0),
  TIMER_IS_ACTIVE(TIMER_WATCHDOG, ServerClass.TIMER, "isActive", 0),
  HTTP2_CHANNEL(HTTP2_PINGS, ServerClass.HTTP2_STREAM, "channel"),
  BROKER_VALUE(ARTEMIS, ServerClass.BROKER_SERVICE, "getValue", 0),
  BROKER_DELEGATE(ARTEMIS, ServerClass.BROKER, "getDelegate", 0),
  QUEUE_NAME(ARTEMIS, ServerClass.QUEUE_SERVICE, "queueName"),
  QUEUE_SELECTOR(ARTEMIS, ServerClass.QUEUE_SERVICE, "selectorString"),
  AUTO_COMMIT_SENDS(ARTEMIS, ServerClass.BROKER_SESSION, "autoCommitSends"),

  REGISTRY_KEY(FAST_COMMITS, ServerClass.REGISTRY, "key"),
  PRE_JCA_SYNCS(FAST_COMMITS, ServerClass.SYNCHRONIZATIONS, "preJcaSyncs"),
  DEFERRED_THROWABLES(FAST_COMMITS, ServerClass.NARAYANA, "getDeferredThrowables", 0),
  PROVIDER_INTERFACE(DATASOURCES, ServerClass.TRANSACTION, "getProviderInterface", 1),
  RESOURCES(DATASOURCES, ServerClass.NARAYANA, "getResources", 0),
  LOCAL_JNDI_NAME(DATASOURCES, ServerClass.LOCAL_RESOURCE, "getJndiName", 0),
  XA_JNDI_NAME(DATASOURCES, ServerClass.XA_RESOURCE, "getJndiName", 0),
  XA_DELEGATE(DATASOURCES, ServerClass.XA_RESOURCE, "xaResource"),
  SERVICE_CONTAINER(DATASOURCES, ServerClass.CURRENT_CONTAINER, "getServiceContainer", 0),
  SERVICE_NAMES(DATASOURCES, ServerClass.CONTAINER, "getServiceNames", 0),
  SERVICE_CONTROLLER(DATASOURCES, ServerClass.CONTAINER, "getService", 1),
  CANONICAL_NAME(DATASOURCES, ServerClass.SERVICE_NAME, "getCanonicalName", 0),
  SERVICE(DATASOURCES, ServerClass.CONTROLLER, "getService", 0),
  SERVICE_STATE(DATASOURCES, ServerClass.CONTROLLER, "getState", 0),
  SERVICE_VALUE(DATASOURCES, ServerClass.DATASOURCE, "getValue", 0),
  DEPLOYMENT_METADATA(DATASOURCES, ServerClass.DATASOURCE, "getDeploymentMD", 0),
  CONNECTION_MANAGERS(DATASOURCES, ServerClass.DEPLOYMENT, "getConnectionManagers", 0),
  MANAGER_FACTORY(DATASOURCES, ServerClass.MANAGER, "getManagedConnectionFactory", 0),
  MANAGER_JNDI_NAME(DATASOURCES, ServerClass.MANAGER, "getJndiName", 0),
  MANAGER_POOL(DATASOURCES, ServerClass.MANAGER, "getPool", 0),
  MANAGER_SUBJECT(DATASOURCES, ServerClass.MANAGER, "getSubject", 0),
  SUBPOOLS(DATASOURCES, ServerClass.POOL, "getManagedConnectionPools", 0),
  SUBPOOL_SIZE(POOL_FLUSHES, ServerClass.SUBPOOL, "getActive", 0),
  REMOVE_IDLE(POOL_FLUSHES, ServerClass.SUBPOOL, "removeConnectionListener", 0),
  LISTENER_RESOURCE(DATASOURCES, ServerClass.LISTENER, "getXAResource", 0),
  LISTENER_CONNECTION(DATASOURCES, ServerClass.LISTENER, "getManagedConnection", 0),
  LISTENER_HANDLES(DATASOURCES, ServerClass.LISTENER, "connectionHandles"),
  LISTENER_STATE(DATASOURCES, ServerClass.LISTENER, "getState", 0),
  SET_LISTENER_STATE(DATASOURCES, ServerClass.LISTENER, "setState", 1),
  STATE_NORMAL(DATASOURCES, ServerClass.CONNECTION_STATE, "NORMAL"),
  STATE_DESTROY(DATASOURCES, ServerClass.CONNECTION_STATE, "DESTROY"),
  FACTORY_LOGIN(DATASOURCES, ServerClass.FACTORY, "getConnectionProperties", 3),
  CONNECTION_LOGIN(DATASOURCES, ServerClass.CONNECTION, "getProperties", 0),
  REAL_CONNECTION(DATASOURCES, ServerClass.CONNECTION, "getRealConnection", 0);

  private static final int FIELD = -1;

  /** Has only classes of the server, so it keeps no class loader of an application. */
  private static final Map<Lookup, Optional<AccessibleObject>> FOUND = new ConcurrentHashMap<>();

  private record Lookup(ServerMember member, Class<?> type) {}

  private final ServerFeature feature;
  private final ServerClass owner;
  private final String identifier;
  private final int parameters;

  ServerMember(ServerFeature feature, ServerClass owner, String field) {
    this(feature, owner, field, FIELD);
  }

  ServerMember(ServerFeature feature, ServerClass owner, String identifier, int parameters) {
    this.feature = feature;
    this.owner = owner;
    this.identifier = identifier;
    this.parameters = parameters;
  }

  public Object call(Object target, Object... arguments) throws ReflectiveOperationException {
    return methodOf(target.getClass()).invoke(target, arguments);
  }

  public Object callStatic(Object... arguments) throws ReflectiveOperationException {
    return methodOf(owner.load()).invoke(null, arguments);
  }

  public Object read(Object target) throws ReflectiveOperationException {
    return fieldOf(target.getClass()).get(target);
  }

  public Object readStatic() throws ReflectiveOperationException {
    return fieldOf(owner.load()).get(null);
  }

  public Field fieldOf(Class<?> type) throws NoSuchFieldException {
    return (Field) find(type).orElseThrow(() -> new NoSuchFieldException(label()));
  }

  public boolean isIn(Class<?> type) {
    return find(type).isPresent();
  }

  /** Returns a name such as {@code TimerImpl.isActive}. */
  public String label() {
    return owner.simpleName() + "." + identifier;
  }

  ServerFeature feature() {
    return feature;
  }

  ServerClass owner() {
    return owner;
  }

  private Method methodOf(Class<?> type) throws NoSuchMethodException {
    return (Method) find(type).orElseThrow(() -> new NoSuchMethodException(label()));
  }

  private Optional<AccessibleObject> find(Class<?> type) {
    return FOUND.computeIfAbsent(
        new Lookup(this, type),
        same ->
            Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .<AccessibleObject>flatMap(this::declaredIn)
                .filter(AccessibleObject::trySetAccessible)
                .findFirst());
  }

  private Stream<? extends AccessibleObject> declaredIn(Class<?> type) {
    if (parameters == FIELD) {
      return Stream.of(type.getDeclaredFields()).filter(each -> each.getName().equals(identifier));
    }
    return Stream.of(type.getDeclaredMethods())
        .filter(
            each -> each.getName().equals(identifier) && each.getParameterCount() == parameters);
  }
}
