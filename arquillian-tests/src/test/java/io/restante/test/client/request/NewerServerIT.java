package io.restante.test.client.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.client.error.RequestRejectedException;
import io.restante.client.json.JsonObject;
import io.restante.client.request.ItemResult;
import io.restante.due.SendItem;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import io.restante.queue.Delivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.QueuePolicy;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaChange;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.ScheduleChange;
import io.restante.schedule.ScheduleDetails;
import io.restante.schedule.SchedulePlan;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.proxy.Fault;
import io.restante.test.topic.RestTopic;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupSettings;
import io.restante.topic.GroupState;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicSettings;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Answers in which the proxy has replaced constants by one that the client does not know. */
class NewerServerIT extends ProxiedCase {
  private static final String ALL_CONSTANTS = "[A-Z][A-Z_]+";

  private RestanteClient client;

  @BeforeEach
  void connect() {
    client = client();
    replace(ALL_CONSTANTS);
  }

  @Test
  void aMessageIsSentAndSettled() {
    EnqueueReceipt receipt = enqueue(client);
    assertThat(receipt.messageId()).isEqualTo("m1");
    assertThat(receipt.state()).isNull();

    Delivery delivery = client.queues().receive(queue, ReceiveRequest.of(1), Duration.ZERO).get(0);
    DeliverySettlement item = DeliverySettlement.of(delivery.token());
    assertThat(client.queues().settle(queue, Settlement.ACK, List.of(item)))
        .containsExactly(new ItemResult<MessageState>(null, null));
    assertThat(stored.state("m1")).isEqualTo("ACKED");

    assertThatThrownBy(() -> client.queues().settle(queue, Settlement.ACK, item))
        .isInstanceOfSatisfying(
            RequestRejectedException.class,
            refusal -> {
              assertThat(refusal.code()).isNull();
              assertThat(refusal.codeName()).isEqualTo("NEWER");
            });
  }

  @Test
  void envelopesAreSubmittedAndFinalized(RestMailbox mailbox) {
    MailboxAddress address = address(mailbox);
    mailbox.submitAll(List.of("a", "b"));
    assertThat(client.mailboxes().submit(Submission.of(address, "c", new byte[1])).state())
        .isNull();

    List<PendingEnvelope> pulled =
        client.mailboxes().pull(new PullQuery(address, 0, 2, null), Duration.ZERO).envelopes();
    assertThat(pulled).extracting(PendingEnvelope::kind).containsExactly(null, null);
    assertThat(client.mailboxes().acknowledge(address, List.of(pulled.get(0).identity())))
        .hasSize(1)
        .containsOnlyNulls();
    assertThat(
            client
                .mailboxes()
                .discard(address, pulled.get(1).identity(), DiscardReason.OTHER)
                .status())
        .isNull();
    assertThat(client.mailboxes().drain(address, 10))
        .extracting(PendingEnvelope::messageId)
        .containsExactly("c");
  }

  @Test
  void workersHandleAndSettle(RestMailbox mailbox) {
    List<String> handled = new CopyOnWriteArrayList<>();
    stored.enqueue("message").expect(201);
    mailbox.submit("envelope").expect(201);

    client.worker(queue).handler(message -> handled.add(message.messageId())).start();
    client.worker(address(mailbox)).handler(envelope -> handled.add(envelope.messageId())).start();

    await().until(() -> stored.state("message").equals("ACKED") && mailbox.count() == 0);
    assertThat(handled).containsExactlyInAnyOrder("message", "envelope");
  }

  @Test
  void aQueueKeepsItsUnknownSettings() {
    stored
        .put(Map.of("ordering", "STRICT_PER_KEY", "parkedHead", "BLOCK", "retryJitter", "FULL"))
        .expect(200);
    String before = stored.get().text();
    replace("STRICT_PER_KEY|FULL");

    QueuePolicy policy = client.queues().find(queue).orElseThrow().policy();
    assertThat(policy.ordering()).isNull();
    assertThat(policy.retry().jitter()).isNull();

    client.queues().put(queue, policy);
    assertThat(stored.get().text()).isEqualTo(before);
  }

  @Test
  void aMailboxKeepsItsUnknownSettings(RestMailbox mailbox) {
    mailbox
        .put(Map.of("retention", "UNTIL_FINALIZED", "acknowledgements", "FINALIZED"))
        .expect(200);
    String before = mailbox.get().text();

    MailboxSettings settings = client.mailboxes().find(address(mailbox)).orElseThrow().settings();
    assertThat(settings.retention()).isNull();
    assertThat(settings.acknowledgements()).isNull();

    client.mailboxes().put(address(mailbox), settings);
    assertThat(mailbox.get().text()).isEqualTo(before);
  }

  @Test
  void aTopicKeepsItsUnknownSettings(RestTopic topic) {
    topic.put(Map.of("whenFull", "DROP_OLDEST")).expect(200);

    TopicSettings settings = client.topics().find(address(topic)).orElseThrow().settings();
    assertThat(settings.whenFull()).isNull();

    client.topics().put(address(topic), settings);
    assertThat(topic.get().text("whenFull")).isEqualTo("DROP_OLDEST");
  }

  @Test
  void aGroupKeepsItsUnknownSettings(RestTopic topic) {
    GroupAddress group = new GroupAddress(address(topic), "g");
    client
        .groups()
        .put(group, JsonObject.of("ordering", "STRICT_PER_KEY").with("parkedHead", "BLOCK"));
    topic.publish("e", Map.of("key", "k")).expect(201);

    GroupState paused = client.groups().pause(group);
    assertThat(paused.idle().why()).isNull();
    assertThat(paused.settings().parkedHead()).isNull();
    assertThat(client.groups().findEvent(group, 1).orElseThrow().state()).isNull();

    replace("STRICT_PER_KEY");
    GroupSettings settings = client.groups().find(group).orElseThrow().settings();
    assertThat(settings.ordering()).isNull();

    proxy.always(Fault.NONE);
    assertThat(client.groups().put(group, settings).settings().isStrict()).isTrue();
  }

  @Test
  void aScheduleKeepsItsUnknownPlan() {
    ScheduleAddress schedule = new ScheduleAddress(queue.domain(), "yearly");
    SchedulePlan yearly = SchedulePlan.cron("0 9 1 1 *", "Europe/Berlin");
    SendItem item = SendItem.message(queue.queue(), "1");
    ScheduleDetails created = client.schedules().put(schedule, ScheduleChange.of(yearly, item));
    assertThat(created.state()).isNull();
    assertThat(created.policy().overlap()).isNull();

    rewrite(json -> json.replace("\"cron\":", "\"newer\":").replace("\"queue\":", "\"newer\":"));
    ScheduleDetails read = client.schedules().find(schedule).orElseThrow();
    assertThat(read.plan().type()).isNull();
    assertThat(read.target()).isNull();

    proxy.always(Fault.NONE);
    assertThat(client.schedules().put(schedule, ScheduleChange.of(read.plan(), item)).plan())
        .isEqualTo(created.plan());
  }

  @Test
  void aSagaIsRead() {
    SagaAddress saga = new SagaAddress(queue.domain(), "trip");

    assertThat(client.sagas().begin(saga, new SagaChange("1", List.of(), null)).state()).isNull();
    assertThat(client.sagas().find(saga).orElseThrow().data()).isEqualTo("1");
  }

  private void replace(String constants) {
    rewrite(json -> json.replaceAll(":\"(" + constants + ")\"", ":\"NEWER\""));
  }

  private void rewrite(UnaryOperator<String> change) {
    proxy.always(
        request -> {
          HttpResponse<byte[]> answer = request.send();
          Fault.answer(answer.statusCode(), change.apply(new String(answer.body(), UTF_8)))
              .apply(request);
        });
  }

  private static MailboxAddress address(RestMailbox mailbox) {
    return new MailboxAddress(mailbox.domain(), mailbox.name());
  }

  private static TopicAddress address(RestTopic topic) {
    return new TopicAddress(topic.domain(), topic.name());
  }
}
