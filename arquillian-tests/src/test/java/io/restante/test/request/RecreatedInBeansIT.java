package io.restante.test.request;

import static io.restante.test.request.OutdatedEntries.outdated;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An application finds a resource whose name the node still caches for a deleted one, and its
 * transaction commits.
 */
@Tag("slow")
class RecreatedInBeansIT {
  private static final String WAR = "bean-calls.war";

  private final TestDomain domain = TestDomain.newDomain();
  private final RestClient servlet = RestClient.at(TestServer.rootUri().resolve("/bean-calls"));
  private final String caller = domain.admin().get("/whoami").text("principalId");

  @BeforeAll
  static void deploy() {
    TestServer.management()
        .deploy(
            ShrinkWrap.create(WebArchive.class, WAR)
                .addClass(BeanCallServlet.class)
                .addAsWebInfResource(
                    InsideServer.dependencies(), "jboss-deployment-structure.xml"));
  }

  @AfterAll
  static void undeploy() {
    TestServer.management().remove(WAR);
  }

  @Test
  void mailboxIsFound() {
    RestMailbox mailbox = domain.mailbox();

    assertThat(call(outdated(mailbox), "submit")).isEqualTo("false");
    for (String method : List.of("pull", "count", "drain")) {
      assertThat(call(outdated(mailbox), method)).as(method).isEqualTo("1");
    }
    assertThat(mailbox.count()).isZero();
  }

  @Test
  void queueIsFoundAlsoAtTheCommit() {
    RestQueue queue = RestQueue.in(domain, Map.of());

    assertThat(call(outdated(queue), "enqueue")).isEqualTo("false");
    assertThat(call(outdated(queue), "enqueueAtCommit&method=enqueueAtCommit"))
        .isEqualTo("true true");

    requireAcknowledged(queue, call(outdated(queue), "receive"));
    requireAcknowledged(queue, call(outdated(queue), "select"));
    assertThat(queue.drain()).hasSize(1);
  }

  @Test
  void transactionSendsToTheDeletedQueueAndToItsSuccessor() {
    RestQueue queue = outdated(RestQueue.in(domain, Map.of()));

    assertThat(call(queue, "enqueueAtCommit&method=enqueue&method=enqueueAtCommit"))
        .isEqualTo("true false true");

    assertThat(queue.drain()).hasSize(3);
  }

  @Test
  void topicAndGroupAreFound() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestGroup group = RestGroup.of(topic, Map.of());

    assertThat(call(outdated(topic), "publish")).isEqualTo("1");
    assertThat(call(outdated(topic), "publishAtCommit")).isEqualTo("true");
    assertThat(call(outdated(topic), "read")).isEqualTo("2");
    requireAcknowledged(group, call(topic, "receiveOfGroup&group=" + outdated(group).name()));
  }

  @Test
  void collectionIsFound() {
    RestCollection collection = RestCollection.in(domain, Map.of());

    assertThat(call(outdated(collection), "put")).isEqualTo("true");
    assertThat(call(outdated(collection), "get")).isEqualTo("true");
  }

  @Test
  void resourceThatStaysDeletedIsNotFound() {
    RestMailbox mailbox = outdated(domain.mailbox());
    Rows.change(
        "DELETE FROM mailbox WHERE id = ?",
        Rows.mailbox(domain.domain(), mailbox.name()).get("id"));

    assertThat(call(mailbox, "submit")).isEqualTo("NOT_FOUND");
  }

  @Test
  void sendOfJmsWithoutATransactionFindsItsQueue() {
    RestQueue queue = RestQueue.named(domain.admin(), "main", TestDomain.unique("queue"));
    servlet.put("/?name=" + queue.name(), Map.of()).expect(200);

    servlet.put("/?name=" + outdated(queue).name(), Map.of()).expect(200);

    assertThat(queue.drain()).hasSize(2);
    queue.delete(true).expect(204);
  }

  private String call(RestResource<?> resource, String method) {
    String query =
        "/?caller=%s&domain=%s&name=%s&method=%s"
            .formatted(caller, resource.domain(), resource.name(), method);
    return servlet.post(query, Map.of()).expect(200).text();
  }

  private static void requireAcknowledged(RestLeases<?, ?> source, String token) {
    assertThat(RestLeases.results(source.settle("ack", List.of(token), Map.of())))
        .containsExactly("ACKED");
  }
}
