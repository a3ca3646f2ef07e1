package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.portable.UndoneReceive;
import io.restante.test.queue.RestQueue;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A factory that an application defines joins the transaction, unless its definition says no. */
@Tag("slow")
class FactoryDefaultsIT {
  private static final String ARCHIVE = "defaults.war";

  @BeforeAll
  static void deploy() {
    TestServer.management()
        .deploy(
            ShrinkWrap.create(WebArchive.class, ARCHIVE)
                .addClass(UndoneReceive.class)
                .setManifest(new StringAsset("Dependencies: io.restante.jms\n")));
  }

  @AfterAll
  static void undeploy() {
    TestServer.management().remove(ARCHIVE);
  }

  @ParameterizedTest
  @CsvSource({
    "java:app/jms/defaults, 1",
    "java:app/jms/withoutSupport, 0",
    "java:app/jms/notTransactional, 0",
    "java:module/jms/notTransactional, 0",
    "java:global/jms/notTransactional, 0"
  })
  void rollbackKeepsTheMessageUnlessTheDefinitionRefusesTransactions(String factory, int kept) {
    RestQueue queue = RestQueue.named(RestClient.admin(), "main", TestDomain.unique("undone"));
    queue.put(Map.of()).expect(201);
    queue.enqueue("order").expect(201);
    RestClient servlet = RestClient.at(TestServer.rootUri().resolve("/defaults"));

    assertThat(servlet.get("/?queue=" + queue.name() + "&factory=" + factory).expect(200).text())
        .isEqualTo("true");

    assertThat(queue.counter("storedMessages")).isEqualTo(kept);
  }
}
