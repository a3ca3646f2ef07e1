package io.restante.test.jms;

import static io.restante.test.harness.Management.operation;
import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.Management;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.ServerLog;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A server whose management has role-based access control. */
@OnOwnServer
class AccessControlIT {
  private static OwnServer own;
  private static ServerLog log;

  @BeforeAll
  static void start() {
    own =
        OwnServer.builder()
            .environment("RESTANTE_DB_POOL_MAX", "24")
            .script("93-default-jms")
            .start();
    ModelNode rbac = onAuthorization("write-attribute");
    rbac.get("name").set("provider");
    rbac.get("value").set("rbac");
    // The default number of MDB instances follows the processors, and could be below the slots.
    ModelNode instances = operation("undefine-attribute", "subsystem", "ejb3");
    instances.get("name").set("default-mdb-instance-pool");
    try (Management management = own.management(0)) {
      // Restante can be ready before the server takes operations.
      patiently()
          .untilAsserted(() -> management.execute(include("SuperUser", own.node(0).consoleUser())));
      management.execute(instances);
      management.execute(rbac);
      log = ServerLog.fromNow(own);
      management.execute(operation("reload"));
    }
    patiently().until(() -> log.lines().stream().anyMatch(line -> line.contains("WFLYSRV0025")));
    own.node(0).awaitReady();
  }

  @AfterAll
  static void stop() {
    own.close();
  }

  @Test
  void startFindsAllInternals() {
    assertThat(log.lines())
        .anyMatch(line -> line.contains("started on node1"))
        .noneMatch(line -> line.contains("lacks the internals"));
  }

  @Test
  void oneWarningNamesTheRoleThatGivesBeansHalfOfThePool() {
    try (Application application = Application.on(own).bean("maxSession=100").deploy();
        Management management = own.management(0)) {
      for (int i = 0; i < 9; i++) {
        application.send("hold-" + i);
      }
      patiently()
          .during(Duration.ofSeconds(1))
          .until(() -> application.control("/waiting").size() == 8);

      management.execute(onRole("add", "Monitor"));
      management.execute(include("Monitor", "anonymous"));

      // Only a new delivery starts another worker.
      patiently()
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(
              () -> {
                application.send("hold-" + UUID.randomUUID());
                assertThat(application.control("/waiting")).hasSize(12);
              });
      assertThat(log.lines())
          .filteredOn(line -> line.contains("cannot read the management model"))
          .singleElement()
          .asString()
          .contains("WARN", "role Monitor to the user anonymous");
      management.execute(onRole("remove", "Monitor"));
      patiently()
          .until(
              () -> {
                application.control("/waiting").forEach(application::open);
                return application.listed().path("slotsInUse").asInt() == 0;
              });
    }
  }

  @Test
  void suspensionClosesAmqpConnectionsWithoutARole() {
    String uri = "amqpws://127.0.0.1:" + own.node(0).httpPort() + "/restante/amqp";
    CompletableFuture<JMSException> closed = new CompletableFuture<>();
    try (JMSContext jms = new JmsConnectionFactory("test", own.adminToken(), uri).createContext();
        Management management = own.management(0)) {
      jms.setExceptionListener(closed::complete);
      jms.start();

      management.execute(operation("suspend"));
      try {
        patiently().until(closed::isDone);
        assertThat(closed.join()).hasMessageContaining("The node is suspended.");
      } finally {
        management.execute(operation("resume"));
      }
    }
  }

  private static ModelNode include(String role, String user) {
    ModelNode add = onRole("add", role);
    add.get("address").add("include", user);
    add.get("type").set("USER");
    add.get("name").set(user);
    return add;
  }

  private static ModelNode onRole(String name, String role) {
    ModelNode operation = onAuthorization(name);
    operation.get("address").add("role-mapping", role);
    return operation;
  }

  private static ModelNode onAuthorization(String name) {
    return operation(name, "core-service", "management", "access", "authorization");
  }
}
