package io.restante.test.decision.portable;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

/**
 * Migrates the application's schema at its start. Flyway refuses a schema that has other tables.
 */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class Books {
  @Resource(lookup = "java:jboss/datasources/SalesDS")
  private DataSource database;

  @PostConstruct
  void migrate() {
    Flyway.configure().dataSource(database).load().migrate();
  }
}
