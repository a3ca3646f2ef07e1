package io.restante.test.client.messaging;

import io.restante.client.RestanteClient;
import io.restante.messaging.RestanteConnector;
import io.restante.queue.QueueAddress;
import io.restante.test.client.messaging.shop.Billing;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Program;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Starts the shop. Its channels use the given domain, and its outbox the database "shop". */
enum ShopRuntime {
  WILDFLY {
    @Override
    AutoCloseable start(OwnServer server, String domain) throws IOException, URISyntaxException {
      try (Management management = server.management(0)) {
        ModelNode database =
            Management.operation("add", "subsystem", "datasources", "data-source", "shop");
        database.get("jndi-name").set("java:jboss/datasources/shop");
        database.get("driver-name").set("mariadb");
        database.get("connection-url").set(jdbcUrl(server));
        database.get("user-name").set(server.database().user());
        database.get("password").set(server.database().password());
        management.execute(database);
      }
      Management management = server.management(0);
      management.deploy(
          ShrinkWrap.create(WebArchive.class, "shop.war")
              .addPackage(Billing.class.getPackage())
              .addClass(ShopDatabase.class)
              .addAsLibraries(
                  jarOf(RestanteConnector.class),
                  jarOf(RestanteClient.class),
                  jarOf(QueueAddress.class))
              .addAsResource(
                  new StringAsset(text(settings(server, domain))),
                  "META-INF/microprofile-config.properties"));
      return () -> {
        try (management) {
          management.execute(Management.operation("undeploy", "deployment", "shop.war"));
        }
      };
    }
  },

  QUARKUS {
    @Override
    AutoCloseable start(OwnServer server, String domain) throws IOException {
      Properties settings = settings(server, domain);
      settings.setProperty("quarkus.datasource.jdbc.url", jdbcUrl(server));
      settings.setProperty("quarkus.datasource.username", server.database().user());
      settings.setProperty("quarkus.datasource.password", server.database().password());
      Path log = server.node(0).serverLog().resolveSibling("quarkus.log");
      Path file = Files.writeString(log.resolveSibling("quarkus.properties"), text(settings));
      Program shop =
          Program.java(
                  "-Dquarkus.config.locations=" + file.toUri(),
                  "-jar",
                  "../client/messaging/quarkus-shop/target/quarkus-app/quarkus-run.jar")
              .output(log)
              .limit(Duration.ofMinutes(2))
              .start();
      return shop::stop;
    }
  };

  /** Returns the function that stops the shop. */
  abstract AutoCloseable start(OwnServer server, String domain)
      throws IOException, URISyntaxException;

  private static String jdbcUrl(OwnServer server) {
    return "jdbc:mariadb://127.0.0.1:%d/shop".formatted(server.database().port());
  }

  private static Properties settings(OwnServer server, String domain) throws IOException {
    Properties settings = new Properties();
    try (InputStream channels =
        ShopRuntime.class.getResourceAsStream("/messaging-shop.properties")) {
      settings.load(channels);
    }
    settings.setProperty("restante.endpoint", server.baseUri(0).toString());
    settings.setProperty("restante.token", server.adminToken());
    settings.setProperty("mp.messaging.connector.restante.domain", domain);
    return settings;
  }

  private static String text(Properties settings) throws IOException {
    StringWriter text = new StringWriter();
    settings.store(text, null);
    return text.toString();
  }

  private static File jarOf(Class<?> type) throws URISyntaxException {
    return new File(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }
}
