package io.restante.test.inbox;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.jms.Application;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A guarded message-driven bean that fails for one message until an operator retries it. */
@OnFaultServer
class DeadInboxMessageIT {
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
  void deadMessageIsHandledAfterARetryOverRestWhileTheBrokerStillHasIt() {
    RestClient admin = own.admin(0);
    String path = "/domains/main/inbox/orders";
    order("order=poison&trouble=always");

    JsonNode dead =
        Application.patiently()
            .until(
                () -> admin.get(path + "/dead").expect(200).json().path("messages").path(0),
                JsonNode::isObject);
    assertThat(dead.path("messageId").asText()).isEqualTo("poison");
    assertThat(dead.path("attempts").asInt()).isEqualTo(5);
    assertThat(dead.path("lastError").asText()).endsWith("OrderRefusedException");
    assertThat(shop.client().get("/orders?order=poison").expect(200).bytes())
        .isEqualTo("5".getBytes(US_ASCII));

    shop.client().delete("/orders?order=poison").expect(200);
    admin.post(path + "/dead/retry", Map.of("ids", List.of("poison"))).expect(200);
    shop.awaitEmpty();
    assertThat(admin.get(path + "/messages/poison").expect(200).text("state"))
        .isEqualTo("COMPLETED");
    assertThat(bookings("poison")).isEqualTo(1);
  }

  private static void order(String query) {
    shop.order(query).expect(200);
  }

  private static long bookings(String order) {
    return shop.count("shop.booking WHERE order_id = '" + order + "'");
  }
}
