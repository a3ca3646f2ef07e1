package io.restante.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.client.outbox.OutboxState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** One application with several databases, and several applications with one database. */
class SharedDatabasesTest {
  private static final String NAME = "spring.application.name";
  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();
  private final EchoServer server;
  @TempDir Path directory;

  SharedDatabasesTest() throws IOException {
    server = new EchoServer();
  }

  @AfterEach
  void stop() {
    TENANT.remove();
    contexts.forEach(AnnotationConfigApplicationContext::close);
    server.close();
  }

  @Test
  void sendToADatabaseFromWhichNoOutboxSendsFails() throws Exception {
    DataSource ofTenant = database("tenant.db");
    try (RestanteClient migration = Offline.client()) {
      migration.outbox(ofTenant).start().close();
    }
    AnnotationConfigApplicationContext shop = start(routing(ofTenant), "t", Map.of());

    TENANT.set("acme");
    assertThatThrownBy(() -> sendInATransaction(shop, "lost"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("another database");
    assertThat(new JdbcTemplate(ofTenant).queryForList("SELECT id FROM restante_outbox")).isEmpty();

    TENANT.remove();
    sendInATransaction(shop, "sent");
    assertThat(server.awaitItem("messages").text("messageId")).isEqualTo("sent");
  }

  @Test
  void sendToACopyOfTheDatabaseFails() throws Exception {
    start(database("default.db"), "t", Map.of()).close();
    new JdbcTemplate(database("default.db"))
        .update("VACUUM INTO ?", directory.resolve("tenant.db").toString());
    JdbcTemplate copy = new JdbcTemplate(database("tenant.db"));
    AnnotationConfigApplicationContext shop = start(routing(copy.getDataSource()), "t", Map.of());
    TENANT.set("acme");

    // So soon after the last lease, the copy may be the successor of the original.
    sendInATransaction(shop, "after-a-failover");
    copy.update("UPDATE restante_sender SET lease_until = lease_until - 301000");

    assertThatThrownBy(() -> sendInATransaction(shop, "lost"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("another database");
    assertThat(copy.queryForList("SELECT id FROM restante_outbox")).hasSize(1);
  }

  @Test
  void secondApplicationWithItsOwnTokenFailsAtItsStart() {
    start(database("shared.db"), "token-1", Map.of(NAME, "shop")).close();

    assertThatThrownBy(() -> start(database("shared.db"), "token-2", Map.of(NAME, "billing")))
        .rootCause()
        .hasMessageContainingAll("shop", "billing", "own database")
        .hasMessageNotContaining("token-");

    assertThat(start(database("shared.db"), "token-1", Map.of(NAME, "shop")).isActive()).isTrue();
  }

  @Test
  void applicationsWithoutNamesDifferByTheirMainClasses() {
    start(database("shared.db"), "token-1", Map.of(), Shop.class);

    assertThatThrownBy(() -> start(database("shared.db"), "token-2", Map.of(), Billing.class))
        .rootCause()
        .hasMessageContaining(Shop.class.getName());
  }

  @Test
  void applicationsWithOneTokenOrOneOutboxNameShareTheTables() {
    start(database("one-token.db"), "token-1", Map.of(NAME, "web"));
    start(database("one-token.db"), "token-1", Map.of(NAME, "worker"));
    String shared = "restante.outbox.application";
    start(database("one-name.db"), "token-1", Map.of(NAME, "web", shared, "shop"));
    start(database("one-name.db"), "token-2", Map.of(NAME, "worker", shared, "shop"));

    assertThat(contexts).hasSize(4).allMatch(AnnotationConfigApplicationContext::isActive);
  }

  @Test
  void newTokenOfAnApplicationSendsItsOldRows() throws Exception {
    // No request leaves a client whose token is malformed.
    AnnotationConfigApplicationContext before = start(database("a.db"), "", Map.of(NAME, "shop"));
    sendInATransaction(before, "old");
    assertThat(before.getBean(Outbox.class).count(OutboxState.PENDING)).isOne();
    before.close();

    start(database("a.db"), "token-2", Map.of(NAME, "shop"));

    assertThat(server.awaitItem("messages").text("messageId")).isEqualTo("old");
  }

  private AnnotationConfigApplicationContext start(
      DataSource database, String token, Map<String, Object> properties, Class<?>... main) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    contexts.add(context);
    context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("t", properties));
    context.registerBean(DataSource.class, () -> database);
    context.registerBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(database));
    context.registerBean(
        RestanteClient.class,
        () ->
            RestanteClient.builder()
                .endpoint(server.url())
                .token(() -> token)
                .timeout(Duration.ofSeconds(5))
                .build());
    List.of(main).forEach(context::register);
    context.register(JacksonAutoConfiguration.class, RestanteAutoConfiguration.class);
    context.refresh();
    return context;
  }

  private static void sendInATransaction(AnnotationConfigApplicationContext context, String id) {
    new TransactionTemplate(context.getBean(JdbcTransactionManager.class))
        .executeWithoutResult(
            transaction -> context.getBean(RestanteTemplate.class).enqueue("orders", id, 1));
  }

  private DataSource database(String file) {
    return new DriverManagerDataSource(
        "jdbc:sqlite:" + directory.resolve(file) + "?journal_mode=WAL&busy_timeout=60000");
  }

  private DataSource routing(DataSource ofTenant) {
    AbstractRoutingDataSource routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return TENANT.get();
          }
        };
    routing.setDefaultTargetDataSource(database("default.db"));
    routing.setTargetDataSources(Map.of("acme", ofTenant));
    routing.afterPropertiesSet();
    return routing;
  }

  @SpringBootConfiguration(proxyBeanMethods = false)
  static class Shop {}

  @SpringBootConfiguration
  static class Billing {}
}
