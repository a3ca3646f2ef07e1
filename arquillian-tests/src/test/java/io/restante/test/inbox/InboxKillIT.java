package io.restante.test.inbox;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.shop.Trouble;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A guarded message-driven bean that handles each message once although the server is killed at
 * three critical places. {@link InboxWorkload} has the kills under load.
 */
@OnFaultServer
class InboxKillIT {

  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** The rule for one of three places. The server dies when a thread has reached each of them. */
  private static final String CRASH =
      """
      RULE crash %1$s
      CLASS %2$s
      METHOD %3$s
      AT %4$s
      IF Thread.currentThread().getName().equals(System.getProperty("%1$s"))
      DO createRendezvous("crash", 3); rendezvous("crash"); killJVM()
      ENDRULE

      """;

  private static final String COMMITS = "org.mariadb.jdbc.Connection";
  private static final String CRASHES =
      CRASH.formatted(Trouble.CRASH_BEFORE_COMMIT, COMMITS, "commit()", "ENTRY")
          + CRASH.formatted(Trouble.CRASH_AFTER_COMMIT, COMMITS, "commit()", "EXIT")
          + CRASH.formatted(
              Trouble.CRASH_BEFORE_FAIL,
              "io.restante.inbox.service.InboxBean",
              "fail(InboxScope, InboxMessage, Throwable, int)",
              "ENTRY");

  private static OwnServer own;
  private static DeployedShop shop;

  @BeforeAll
  static void deployShop() {
    own = FaultServer.running();
    shop = DeployedShop.on(own);
  }

  @AfterAll
  static void undeployShop() {
    FaultServer.running();
    shop.undeploy();
  }

  @BeforeEach
  void awaitShop() {
    shop.awaitReady();
  }

  @Test
  void crashNeitherLosesNorRepeatsAnOrder() {
    List<String> lost = List.of(Trouble.CRASH_BEFORE_COMMIT, Trouble.CRASH_BEFORE_FAIL);
    String committed = Trouble.CRASH_AFTER_COMMIT;
    FaultServer.rules().add(CRASHES);
    lost.forEach(order -> order("order=" + order + "&trouble=" + order));
    orderAtADyingNode("order=" + committed + "&trouble=" + committed);
    Awaitility.await().atMost(LIMIT).until(() -> !own.node(0).isRunning());

    // The database rolls back when it notices that the connections are closed.
    Awaitility.await()
        .atMost(LIMIT)
        .untilAsserted(
            () -> {
              assertThat(lost).allSatisfy(order -> assertHandled(order, 0));
              assertHandled(committed, 1);
            });

    own.node(0).start().awaitReady();
    shop.awaitReady();
    shop.awaitEmpty();
    assertThat(lost).allSatisfy(order -> assertHandled(order, 1));
    assertHandled(committed, 1);
  }

  private static void assertHandled(String order, int times) {
    assertThat(bookings(order)).as("bookings of %s", order).isEqualTo(times);
    assertThat(shop.count("restante.inbox WHERE message_id = '" + order + "'")).isEqualTo(times);
    assertThat(
            shop.count(
                "restante.inbox WHERE completed_at IS NOT NULL AND attempts = 0 AND message_id = '"
                    + order
                    + "'"))
        .isEqualTo(times);
  }

  @Test
  void deadMessageIsHandledAfterARetryOverRestAndANewDelivery() {
    RestClient admin = own.admin(0);
    String path = "/domains/main/inbox/orders";
    order("order=poison&trouble=always");
    shop.awaitEmpty();

    JsonNode dead = admin.get(path + "/dead").expect(200).json().path("messages").path(0);
    assertThat(dead.path("messageId").asText()).isEqualTo("poison");
    assertThat(dead.path("attempts").asInt()).isEqualTo(5);
    assertThat(dead.path("lastError").asText()).contains("OrderRefusedException").endsWith("[cut]");
    assertThat(shop.client().get("/orders?order=poison").expect(200).bytes())
        .isEqualTo("5".getBytes(US_ASCII));

    admin.post(path + "/dead/retry", Map.of("ids", List.of("poison"))).expect(200);
    shop.client().delete("/orders?order=poison").expect(200);
    order("order=poison&trouble=always");
    shop.awaitEmpty();
    assertThat(admin.get(path + "/messages/poison").expect(200).text("state"))
        .isEqualTo("COMPLETED");
    assertThat(bookings("poison")).isEqualTo(1);
  }

  private static void order(String query) {
    shop.order(query).expect(200);
  }

  /** Sends an order whose consumer kills the node, possibly before the node answers. */
  private static void orderAtADyingNode(String query) {
    try {
      order(query);
    } catch (UncheckedIOException died) {
      assertThat(died).hasRootCauseInstanceOf(IOException.class);
    }
  }

  private static long bookings(String order) {
    return shop.count("shop.booking WHERE order_id = '" + order + "'");
  }
}
