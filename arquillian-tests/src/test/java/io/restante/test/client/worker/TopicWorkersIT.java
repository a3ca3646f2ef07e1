package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.worker.DeadLetterException;
import io.restante.client.worker.Worker;
import io.restante.client.worker.WorkerState;
import io.restante.test.group.RestGroup;
import io.restante.test.topic.RestTopic;
import io.restante.topic.PublishedEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Workers of consumer groups, and readers. */
class TopicWorkersIT extends WorkerCase {
  private final RestTopic topic = RestTopic.in(domain, Map.of());
  private final List<String> handled = new CopyOnWriteArrayList<>();

  @Test
  @Tag("slow")
  void aWorkerOfAPausedGroupContinuesWhenItIsResumed() {
    RestGroup group = RestGroup.of(topic, Map.of());
    topic.publishAll(ids(20));
    group.pause().expect(200);
    Worker worker =
        client.worker(address(group)).handler(event -> handled.add(event.eventId())).start();
    awaitStatus(worker, WorkerState.Status.PAUSED);

    group.resume().expect(200);

    eventually(() -> assertThat(group.counter("checkpoint")).isEqualTo(20));
    assertThat(handled).containsExactlyInAnyOrderElementsOf(ids(20));
    awaitStatus(worker, WorkerState.Status.RUNNING);
  }

  @Test
  void aDeadLetterExceptionParksAnEventAtOnce() {
    RestGroup group = RestGroup.of(topic, Map.of());
    group.publish("e");

    client
        .worker(address(group))
        .handler(
            event -> {
              throw new DeadLetterException("ATTEMPT_" + event.attempt());
            })
        .start();

    eventually(() -> assertThat(group.deadLetters("").text()).contains("ATTEMPT_1"));
  }

  @Test
  void aReaderBeginsAfterItsPositionAndFollowsTheTopic() {
    topic.publishAll(ids(120));
    client.reader(address(topic)).after(2).handler(event -> handled.add(event.eventId())).start();
    eventually(() -> assertThat(handled).hasSize(118));

    topic.publish("m120").expect(201);

    eventually(() -> assertThat(handled).isEqualTo(ids(121).subList(2, 121)));
  }

  @Test
  void aReaderRepeatsAFailedEventBeforeTheNext() {
    topic.publishAll(ids(2));
    client
        .reader(address(topic))
        .handler(
            event -> {
              handled.add(event.eventId());
              if (handled.size() == 1) {
                throw new IOException();
              }
            })
        .start();

    eventually(() -> assertThat(handled).containsExactly("m0", "m0", "m1"));
  }

  @Test
  void aReaderDoesNotSkipRemovedEvents() {
    topic.publishAll(ids(3));
    topic.purge(2).expect(200);

    Worker reader =
        client
            .reader(address(topic))
            .after(1)
            .handler(event -> handled.add(event.eventId()))
            .start();

    eventually(() -> assertThat(reader.state().code()).isEqualTo("HISTORY_UNAVAILABLE"));
    assertThat(handled).isEmpty();
  }

  @Test
  void aClosingReaderInterruptsItsHandlerAfterTheTimeout() {
    topic.publishAll(ids(1));
    BlockingHandler<PublishedEvent> blocking = new BlockingHandler<>();
    Worker reader = client.reader(address(topic)).handler(blocking).start();
    blocking.awaitCalls(1);

    reader.close(Duration.ZERO);

    blocking.awaitInterrupt();
  }
}
