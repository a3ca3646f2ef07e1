package io.restante.test.client.messaging;

import io.restante.test.harness.ExtendedServer;
import io.restante.test.harness.OnExtendedServer;
import io.restante.test.harness.OwnServer;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

/** Runs the examples of the connector's README as a WAR on WildFly and as a Quarkus application. */
@OnExtendedServer
class ConnectorIT {
  private static OwnServer server;

  @BeforeAll
  static void startServer() {
    server = ExtendedServer.running();
    server.admin(0).put(ConnectorContract.SHIPPING, Map.of()).expect(201);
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
