package io.restante.test.protection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Caller;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import io.restante.queue.ReceiveRequest;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.Records;
import io.restante.record.WriteOptions;
import io.restante.test.harness.InsideServer;
import io.restante.topic.EventQuery;
import io.restante.topic.GroupAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.Topics;
import jakarta.ejb.EJB;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Properties;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Session beans follow the rules for protected parts. */
@ExtendWith(ArquillianExtension.class)
@Tag("slow")
class ProtectedBeansIT {
  private static final String RESOURCE = "vault.properties";

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private Queues queues;

  @EJB(lookup = "java:global/restante/restante-ejb/TopicsBean!io.restante.topic.Topics")
  private Topics topics;

  @EJB(lookup = "java:global/restante/restante-ejb/RecordsBean!io.restante.record.Records")
  private Records records;

  private final Properties vault = new Properties();
  private Caller caller;
  private QueueAddress queue;
  private TopicAddress topic;
  private RecordAddress record;

  @Deployment
  static WebArchive deployment() {
    Vault vault = new Vault();
    String properties =
        String.join(
            "\n",
            "domain=" + vault.domain.domain(),
            "queue=" + vault.queue.name(),
            "topic=" + vault.topic.name(),
            "group=" + vault.group.name(),
            "collection=" + vault.collection.name(),
            "caller=" + vault.domain.principalWith("admin").id());
    return InsideServer.archive(ProtectedBeansIT.class)
        .addAsResource(new StringAsset(properties), RESOURCE);
  }

  @BeforeEach
  void readFixture() throws IOException {
    try (InputStream stream = getClass().getClassLoader().getResourceAsStream(RESOURCE)) {
      vault.load(stream);
    }
    String domain = vault.getProperty("domain");
    caller = new Caller(vault.getProperty("caller"));
    queue = new QueueAddress(domain, vault.getProperty("queue"));
    topic = new TopicAddress(domain, vault.getProperty("topic"));
    record = new CollectionAddress(domain, vault.getProperty("collection")).record("r1");
  }

  @Test
  void readsLeaveThePartsOut() {
    GroupAddress group = new GroupAddress(topic, vault.getProperty("group"));
    List<Object> results =
        List.of(
            queues.receive(caller, queue, ReceiveRequest.of(1)),
            topics.read(caller, topic, EventQuery.after(1)),
            topics.receive(caller, group, ReceiveRequest.of(1)),
            records.get(caller, record));

    assertThat(results)
        .allSatisfy(
            result ->
                assertThat(result.toString())
                    .doesNotContain(Vault.MARKER)
                    .contains(Vault.REDACTED, "redacted=Protection"));
  }

  @Test
  void writesAndCompleteReceivesAreRefused() {
    String card = "{\"card\":1}";
    List<ThrowingCallable> calls =
        List.of(
            () -> queues.receive(caller, queue, ReceiveRequest.of(1).withComplete(true)),
            () -> queues.enqueue(caller, OutgoingMessage.of(queue, "m", card)),
            () -> topics.publish(caller, List.of(OutgoingEvent.of(topic, "e", "t", null, card))),
            () -> records.put(caller, record, "1", WriteOptions.NONE));

    assertThat(calls)
        .allSatisfy(
            call ->
                assertThatThrownBy(call)
                    .hasMessageContaining("You need the capability protected:"));
  }
}
