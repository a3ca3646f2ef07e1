package io.restante.test.harness;

import io.restante.server.EmbeddedMariaDb;
import io.restante.server.Unlimited;
import io.restante.server.WildFlyHome;
import io.restante.server.WildFlyServer;
import java.nio.file.Path;

/** The configuration that all WildFly nodes of tests share. */
final class TestNode {

  private TestNode() {}

  static WildFlyServer.Builder in(
      WildFlyHome home, Path directory, EmbeddedMariaDb database, String adminToken, Path keyFile) {
    return withoutJvmOptions(home, directory, database, adminToken, keyFile).shortLived();
  }

  static WildFlyServer.Builder withoutJvmOptions(
      WildFlyHome home, Path directory, EmbeddedMariaDb database, String adminToken, Path keyFile) {
    return WildFlyServer.in(home, directory)
        .fresh()
        .alsoConfiguredBy("test-server")
        .ear(TestPaths.ear())
        .database(database)
        .property("restante.clock.adjustable", "true")
        .environment("RESTANTE_ADMIN_TOKEN", adminToken)
        .environment("RESTANTE_KEYS_FILE", keyFile.toString())
        .environment("RESTANTE_KEYS_CREATE", "true")
        .environment("RESTANTE_AMQP_WEBSOCKET", "true")
        .environment(Unlimited.forAll());
  }
}
