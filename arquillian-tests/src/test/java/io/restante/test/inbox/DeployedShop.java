package io.restante.test.inbox;

import io.restante.test.durability.Retries;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.shop.OrderFailures;
import io.restante.test.shop.ShopArchive;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.awaitility.Awaitility;

/** The shop on a server that a test kills. The deployment survives restarts. */
public record DeployedShop(OwnServer own) {

  public static DeployedShop on(OwnServer own) {
    try (Management management = own.management(0)) {
      ShopArchive.prepare(management);
      management.deploy(ShopArchive.alone());
    }
    return new DeployedShop(own);
  }

  public void undeploy() {
    try (Management management = own.management(0)) {
      management.execute(Management.operation("remove", "deployment", "shop.war"));
    }
  }

  /** Waits for the shop, which starts after Restante. */
  public void awaitReady() {
    Retries.until(() -> client().get("/orders?order=none"), reply -> reply.status() == 200);
  }

  public RestClient client() {
    return RestClient.at(own.rootUri(0).resolve("/shop"));
  }

  /** Sends orders to the broker. The query is that of {@code OrderServlet}. */
  public Reply order(String query) {
    return client().post("/orders?" + query, null);
  }

  /** Waits until the queue is empty. Messages in prepared transactions count, too. */
  public void awaitEmpty() {
    try (Management management = own.management(0)) {
      Awaitility.await()
          .during(OrderFailures.REDELIVERY)
          .atMost(Duration.ofMinutes(2))
          .until(() -> ShopArchive.waiting(management) == 0);
    }
  }

  /** Counts rows. The argument is the part of the query after {@code FROM}. */
  long count(String from) {
    try (Connection database = own.openDatabase();
        Statement statement = database.createStatement();
        ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM " + from)) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
