package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.ctl.Ctl;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.JmsServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The messages and selectors that stay in Artemis while Restante is the default. */
@OnJmsServer
class ArtemisFindingsIT {
  private static final String REASON = "WAITING_IN_ARTEMIS";

  private final OwnServer own = JmsServer.running();
  private final RestClient admin = own.admin(0);
  private final TestDomain domain = TestDomain.newDomain(admin);

  @TempDir private Path directory;

  @Test
  void administratorsLearnOfQueuesWithoutConsumers() {
    ServerLog log = ServerLog.fromNow(own);
    try (Management management = own.management(0)) {
      management.deploy(
          ShrinkWrap.create(WebArchive.class, "left.war").addClass(LeftInArtemis.class));
      try {
        patiently().until(() -> waiting(admin), Map.of("left.orders", 1, "left.absent", 2)::equals);

        assertThat(waiting(domain.principal(domain.grant("queue:inspect", "queues/*")).client()))
            .isEmpty();
        assertThat(status())
            .contains(REASON, "nodes/node1: The subscription \"left.absent\"", "artemis move");
      } finally {
        management.remove("left.war");
      }
    }

    patiently().until(() -> waiting(admin), Map::isEmpty);
    assertThat(String.join("\n", log.lines()))
        .containsOnlyOnce("left.orders\" of Artemis has messages")
        .containsOnlyOnce("left.absent\" of Artemis has messages");
  }

  @Test
  void beanWaitsWhileTheDefinitionOfItsQueueHasASelector() {
    try (Management management = own.management(0);
        Application application = Application.on(own)) {
      String[] queue = {
        "subsystem", "messaging-activemq", "server", "default", "jms-queue", application.name()
      };
      ModelNode add = Management.operation("add", queue);
      add.get("entries").add("java:/" + application.name());
      add.get("selector").set("region = 'EU'");
      management.execute(add);
      try {
        application.bean().deploy();
        patiently().until(() -> application.listed().has("lastError"));
        assertThat(application.listed().path("lastError").asText()).contains("region = 'EU'");
        assertThat(application.listed().has("source")).isFalse();
      } finally {
        management.execute(Management.operation("remove", queue));
      }

      patiently().until(() -> application.listed().has("source"));
    }
  }

  /** Returns the messages of each queue, without the prefix that WildFly generates. */
  private Map<String, Integer> waiting(RestClient caller) {
    Map<String, Integer> counts = new HashMap<>();
    JsonNode overview = caller.get("/domains/" + domain.domain() + "/overview").expect(200).json();
    for (JsonNode finding : overview.required("findings")) {
      String name = finding.path("code").asText().replaceFirst(".*/", "");
      if (finding.path("reason").asText().equals(REASON) && name.startsWith("left.")) {
        counts.put(name, finding.path("count").asInt());
      }
    }
    return counts;
  }

  private String status() {
    Map<String, String> environment =
        Map.of("RESTANTE_URL", own.baseUri(0).toString(), "RESTANTE_TOKEN", own.adminToken());
    return new Ctl(environment, directory, new byte[0]).ok("status");
  }
}
