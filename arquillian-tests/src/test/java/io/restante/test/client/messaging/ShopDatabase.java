package io.restante.test.client.messaging;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import javax.sql.DataSource;

@Dependent
public class ShopDatabase {
  @Produces
  @Resource(lookup = "java:jboss/datasources/shop")
  DataSource database;
}
