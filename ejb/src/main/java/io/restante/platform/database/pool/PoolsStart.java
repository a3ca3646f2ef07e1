package io.restante.platform.database.pool;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.transaction.TransactionSynchronizationRegistry;
import javax.sql.DataSource;

/** Gives {@link ConnectionPools} its datasources. The server stops them only after this bean. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class PoolsStart {

  /** Names the own pool. {@code 20-datasource.cli} sets it, and {@code jboss-ejb3.xml} reads it. */
  static final String OWN_POOL = "io.restante.own-pool";

  @Resource(lookup = "java:jboss/datasources/RestanteDS")
  private DataSource shared;

  @Resource(name = "ownPool")
  private DataSource own;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transactions;

  @PostConstruct
  void start() {
    ConnectionPools.start(new ConnectionPools.Sources(shared, own, transactions));
  }
}
