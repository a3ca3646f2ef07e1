package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.content.Payloads;
import io.restante.due.SendItem;
import io.restante.queue.OutgoingMessage;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.ScheduleChange;
import io.restante.schedule.SchedulePlan;
import io.restante.test.group.RestGroup;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.topic.EventDetails;
import io.restante.topic.OutgoingEvent;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Payloads with a content type, from the Java client to its workers. */
class TextAndBytesIT extends WorkerCase {
  private static final String XML = "<a b=\"ü\">\n</a>";

  private final byte[] image = {0, -1, 10};
  private final RestQueue queue = RestQueue.in(domain, Map.of());
  private final RestTopic topic = RestTopic.in(domain, Map.of());

  @Test
  void workerOfAQueueGetsTextAndBytes() {
    List<ReceivedMessage> received = new CopyOnWriteArrayList<>();
    client
        .queues()
        .enqueue(
            OutgoingMessage.ofText(address(queue), "text", "text/xml", XML)
                .withHeaders(Map.of("a", "b")));
    client.queues().enqueue(OutgoingMessage.ofBytes(address(queue), "bytes", "image/png", image));

    client.worker(address(queue)).concurrency(1).handler(received::add).start();

    eventually(
        () ->
            assertThat(received)
                .map(ReceivedMessage::contentType)
                .containsExactly("text/xml", "image/png"));
    assertThat(received.get(0).text()).isEqualTo(XML);
    assertThat(received.get(1).bytes()).isEqualTo(image);
  }

  @Test
  void workerOfAGroupGetsTextAndBytes() {
    RestGroup group = RestGroup.of(topic, Map.of());
    List<ReceivedEvent> received = new CopyOnWriteArrayList<>();
    publish("text/xml", Payloads.ofText("text/xml", XML));
    publish("image/png", Payloads.ofBytes("image/png", image));

    client.worker(address(group)).concurrency(1).handler(received::add).start();

    eventually(
        () ->
            assertThat(received)
                .map(ReceivedEvent::contentType)
                .containsExactly("text/xml", "image/png"));
    assertThat(received.get(0).text()).isEqualTo(XML);
    assertThat(received.get(1).bytes()).isEqualTo(image);
  }

  @Test
  void itemOfAScheduleKeepsItsType() {
    String payload = Payloads.ofText("text/xml", XML);
    ScheduleAddress schedule = new ScheduleAddress(domain.domain(), "yearly");
    for (SendItem item :
        List.of(
            new SendItem.ToQueue(queue.name(), payload, null, null, "text/xml", null),
            new SendItem.ToTopic(
                topic.name(), "t", null, payload, null, EventDetails.NONE, "text/xml"))) {
      client
          .schedules()
          .put(schedule, ScheduleChange.of(SchedulePlan.cron("0 0 1 7 *", "UTC"), item));
      client.schedules().run(schedule);
      client.schedules().delete(schedule);
    }

    assertThat(queue.receive().json().findValuesAsText("contentType")).containsExactly("text/xml");
    assertThat(client.topics().findEvent(address(topic), 1).orElseThrow().text()).isEqualTo(XML);
  }

  private void publish(String contentType, String payload) {
    client
        .topics()
        .publish(
            OutgoingEvent.of(address(topic), contentType, "t", null, payload)
                .withContentType(contentType)
                .withHeaders(Map.of("a", "b")));
  }
}
