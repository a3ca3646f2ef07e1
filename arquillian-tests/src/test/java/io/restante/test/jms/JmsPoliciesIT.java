package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The settings and the groups that JMS needs, as REST shows them. */
@Tag("slow")
class JmsPoliciesIT {
  private final TestDomain domain = TestDomain.newDomain();

  @Test
  void nackWithoutADelayKeepsThePlaceUnlessItAsksForOne() {
    RestQueue queue = RestQueue.in(domain, Map.of("retryBaseMillis", 0, "maxAttempts", 3));
    queue.enqueueAll(List.of("m0", "m1", "m2"));

    assertThat(queue.result("nack", queue.take())).isEqualTo("READY");
    RestQueue.Given again = queue.take();
    assertThat(again.id()).isEqualTo("m0");
    assertThat(again.attempt()).isEqualTo(2);
    assertThat(queue.result("nack", again, Map.of("delaySeconds", 600))).isEqualTo("SCHEDULED");

    assertThat(queue.drain()).containsExactly("m1", "m2");
  }

  @Test
  void fullTopicSaysWhichSettingMakesRoom() {
    RestTopic topic = RestTopic.in(domain, Map.of("maxEvents", 1));
    topic.publish("first").expect(201);

    assertThat(topic.publish("second").text("detail")).contains("DROP_FINISHED");

    topic.put(Map.of("whenFull", "DROP_FINISHED")).expect(200);
    topic.publish("second").expect(201);
  }

  @Test
  void temporaryGroupIsDeletedWhenItsTimeIsOver() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestGroup abandoned = RestGroup.of(topic, Map.of());
    RestGroup extended = RestGroup.of(topic, Map.of());
    String sql =
        "UPDATE topic_group SET temporary_until = UTC_TIMESTAMP() + INTERVAL ? MINUTE WHERE name = ?";
    Rows.change(sql, 9, extended.name());
    Rows.change(sql, -1, abandoned.name());

    Timers.trigger("delete abandoned temporary groups");

    Application.patiently().until(() -> abandoned.get().status() == 404);
    extended.get().expect(200);
  }

  @Test
  void temporaryTopicIsDeletedWithItsGroupsWhenItsTimeIsOver() {
    RestTopic abandoned = RestTopic.in(domain, Map.of());
    RestTopic extended = RestTopic.in(domain, Map.of());
    RestGroup.of(abandoned, Map.of()).publish("unread");
    String sql =
        "UPDATE topic SET temporary_until = UTC_TIMESTAMP() + INTERVAL ? MINUTE WHERE name = ?";
    Rows.change(sql, 9, extended.name());
    Rows.change(sql, -1, abandoned.name());

    Timers.trigger("delete abandoned temporary topics");

    Application.patiently().until(() -> abandoned.get().status() == 404);
    extended.get().expect(200);
  }
}
