package io.restante.test.client.messaging;

import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the examples of the connector's README as a WAR on WildFly and as a Quarkus application. */
@Tag("system")
@OnOwnServer
class ConnectorIT {
  private static OwnServer server;

  @BeforeAll
  static void startServer() {
    server = OwnServer.start();
    server.admin(0).put(ConnectorContract.SHIPPING, Map.of()).expect(201);
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @Nested
  class OnWildFly extends ConnectorContract {
    OnWildFly() {
      super(server, ShopRuntime.WILDFLY);
    }
  }

  @Nested
  class OnQuarkus extends ConnectorContract {
    OnQuarkus() {
      super(server, ShopRuntime.QUARKUS);
    }
  }
}
