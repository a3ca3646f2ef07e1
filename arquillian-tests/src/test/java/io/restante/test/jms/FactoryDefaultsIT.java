package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Management;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.portable.UndoneReceive;
import io.restante.test.queue.RestQueue;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A {@code @ConnectionFactoryDefinition} with its default, {@code NoTransaction}. */
@Tag("slow")
class FactoryDefaultsIT {
  private static final String SETTING = "restante.jms.transactional-archives";

  @ParameterizedTest
  @CsvSource({", 0, 1", "other.war, 0, 1", "'other.war, defaults.war', 1, 0", "*, 1, 0"})
  void rollbackKeepsTheMessageOrTheDeploymentWarns(String archives, int kept, int warnings) {
    RestQueue queue = RestQueue.named(RestClient.admin(), "main", TestDomain.unique("undone"));
    queue.put(Map.of()).expect(201);
    queue.enqueue("order").expect(201);
    ServerLog log = ServerLog.fromNow();
    try (LiveSettings settings = TestServer.settings()) {
      if (archives != null) {
        settings.set(SETTING, archives);
      }
      receiveAndRollBack(queue);
    }

    assertThat(queue.counter("storedMessages")).isEqualTo(kept);
    assertThat(log.lines())
        .filteredOn(line -> line.contains("WARN") && line.contains(SETTING))
        .hasSize(warnings)
        .allMatch(line -> line.contains("The archive defaults.war "));
  }

  private static void receiveAndRollBack(RestQueue queue) {
    Management management = TestServer.management();
    management.deploy(
        ShrinkWrap.create(WebArchive.class, "defaults.war")
            .addClass(UndoneReceive.class)
            .setManifest(new StringAsset("Dependencies: io.restante.jms\n")));
    try {
      RestClient servlet = RestClient.at(TestServer.rootUri().resolve("/defaults"));
      assertThat(servlet.get("/?queue=" + queue.name()).expect(200).text()).isEqualTo("true");
    } finally {
      management.remove("defaults.war");
    }
  }
}
