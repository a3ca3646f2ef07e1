package io.restante.platform.server;

/** The classes of the server that Restante uses by name. The EAR does not see them. */
public enum ServerClass {
  CURRENT_CONTAINER("org.jboss.as.server", "org.jboss.as.server.CurrentServiceContainer"),
  CONTAINER("org.jboss.msc", "org.jboss.msc.service.ServiceContainerImpl"),
  CONTROLLER("org.jboss.msc", "org.jboss.msc.service.ServiceControllerImpl"),
  SERVICE_NAME("org.jboss.msc", "org.jboss.msc.service.ServiceName"),
  TIMER("org.jboss.as.ejb3", "org.jboss.as.ejb3.timerservice.TimerImpl"),
  HTTP2_STREAM("io.undertow.core", "io.undertow.server.protocol.http2.Http2ServerConnection"),
  TRANSACTION("org.wildfly.transaction.client", "org.wildfly.transaction.client.LocalTransaction"),
  NARAYANA("org.jboss.jts", "com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple"),
  TRANSACTION_CONTROL("org.jboss.jts", "com.arjuna.ats.arjuna.coordinator.TxControl"),
  CONNECTABLE("org.jboss.jboss-transaction-spi", "org.jboss.tm.ConnectableResource"),
  LAST_RESOURCE("org.jboss.jboss-transaction-spi", "org.jboss.tm.LastResource"),
  NAMED_RESOURCE("org.jboss.jboss-transaction-spi", "org.jboss.tm.XAResourceWrapper"),
  REGISTRY(
      "org.jboss.as.transactions",
      "org.jboss.as.txn.service.internal.tsr.TransactionSynchronizationRegistryWrapper"),
  SYNCHRONIZATIONS(
      "org.jboss.as.transactions",
      "org.jboss.as.txn.service.internal.tsr.JCAOrderedLastSynchronizationList"),
  /** WildFly 39 has this class, and 35 does not. */
  MERGED_OPENAPI(
      "org.wildfly.microprofile.openapi-smallrye.host",
      "org.wildfly.microprofile.openapi.host.CompositeOpenAPIModelProvider"),
  BROKER_SERVICE(Messaging.MODULE, Messaging.PACKAGE + "ActiveMQServerService"),
  BROKER(Messaging.MODULE, Messaging.PACKAGE + "ActiveMQBrokerImpl"),
  QUEUE_SERVICE(Messaging.MODULE, Messaging.PACKAGE + "jms.JMSQueueService"),
  BROKER_SESSION(
      "org.apache.activemq.artemis",
      "org.apache.activemq.artemis.core.server.impl.ServerSessionImpl"),
  DATASOURCE(
      "org.jboss.as.connector",
      "org.jboss.as.connector.subsystems.datasources.AbstractDataSourceService"),
  DEPLOYMENT(Jca.CORE, Jca.PACKAGE + "deployers.common.CommonDeployment"),
  MANAGER(Jca.CORE, Jca.PACKAGE + "core.connectionmanager.AbstractConnectionManager"),
  POOL(Jca.CORE, Jca.PACKAGE + "core.connectionmanager.pool.AbstractPool"),
  SUBPOOL(Jca.CORE, Jca.PACKAGE + "core.connectionmanager.pool.mcp.ManagedConnectionPool"),
  LISTENER(Jca.CORE, Jca.PACKAGE + "core.connectionmanager.listener.TxConnectionListener"),
  CONNECTION_STATE(Jca.CORE, Jca.PACKAGE + "core.connectionmanager.listener.ConnectionState"),
  LOCAL_RESOURCE(Jca.CORE, Jca.LOCAL_PREFIX + "XAResourceImpl"),
  XA_RESOURCE(Jca.CORE, Jca.PACKAGE + "core.tx.jbossts.XAResourceWrapperImpl"),
  FACTORY(Jca.JDBC, Jca.PACKAGE + "adapters.jdbc.BaseWrapperManagedConnectionFactory"),
  CONNECTION(Jca.JDBC, Jca.PACKAGE + "adapters.jdbc.BaseWrapperManagedConnection"),
  HANDLE(Jca.JDBC, Jca.PACKAGE + "adapters.jdbc.WrappedConnection");

  /** Names in IronJacamar. */
  public static final class Jca {
    public static final String PACKAGE = "org.jboss.jca.";

    /** Begins the class name of each resource that is not XA. */
    public static final String LOCAL_PREFIX = PACKAGE + "core.tx.jbossts.Local";

    private static final String CORE = "org.jboss.ironjacamar.impl";
    private static final String JDBC = "org.jboss.ironjacamar.jdbcadapters";

    private Jca() {}
  }

  private static final class Messaging {
    static final String MODULE = "org.wildfly.extension.messaging-activemq";
    static final String PACKAGE = "org.wildfly.extension.messaging.activemq.";
  }

  private final String module;
  private final String className;

  ServerClass(String module, String className) {
    this.module = module;
    this.className = className;
  }

  public boolean exists() {
    try {
      load();
      return true;
    } catch (ReflectiveOperationException missing) {
      return false;
    }
  }

  /** Loads the class from its module, by the public API of JBoss Modules. */
  public Class<?> load() throws ReflectiveOperationException {
    Class<?> modules =
        Class.forName(
            "org.jboss.modules.Module",
            false,
            ServerClass.class.getClassLoader().getClass().getClassLoader());
    Object boot = modules.getMethod("getBootModuleLoader").invoke(null);
    Object found = boot.getClass().getMethod("loadModule", String.class).invoke(boot, module);
    return Class.forName(
        className, false, (ClassLoader) modules.getMethod("getClassLoader").invoke(found));
  }

  String simpleName() {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
