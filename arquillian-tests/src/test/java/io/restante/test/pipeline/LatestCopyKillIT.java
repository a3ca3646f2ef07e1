package io.restante.test.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.topic.RestTopic;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A purge loses its connection to the database while it copies the latest events. The whole cut is
 * stored or nothing. The connection ends before the copy and at the commit. With {@code -Psoak}, it
 * ends at every statement.
 */
@OnFaultServer
class LatestCopyKillIT {

  private static final TransactionSteps.Beginning PURGE =
      new TransactionSteps.Beginning(
          "io.restante.topic.administration.TopicAdministration", "purge", "TRUE");

  private static final String COPY = "INSERT INTO topic_latest";
  private static final List<List<String>> BEFORE =
      List.of(List.of("a1", "b1"), List.of("a2", "c1", "b2"));
  private static final List<List<String>> AFTER = List.of(List.of("b1", "a2", "c1"), List.of("b2"));

  private final TestDomain domain = TestDomain.newDomain(FaultServer.running().admin(0));

  @Test
  void cutIsStoredCompletelyOrNotAtAll(@TempDir Path directory) {
    TransactionSteps steps = new TransactionSteps(directory);
    RestTopic rehearsal = newTopic();
    steps.watch(PURGE);
    rehearsal.purge(4).expect(200);
    List<String> all = steps.seen();
    steps.end();
    assertThat(all).anyMatch(step -> step.startsWith(COPY)).endsWith(TransactionSteps.COMMITTED);

    for (int step : interrupted(all)) {
      RestTopic topic = newTopic();
      steps.disconnectAt(PURGE, step);
      Reply reply = topic.purge(4);
      assertThat(steps.seen()).hasSizeGreaterThanOrEqualTo(step);
      steps.end();

      if (reply.status() != 200) {
        assertThat(reply.json().path("retryable").asBoolean()).as("%s", reply).isTrue();
        assertThat(content(topic)).as("after %s", all.get(step - 1)).isEqualTo(BEFORE);
        topic.purge(4).expect(200);
      }
      assertThat(content(topic)).as("after %s", all.get(step - 1)).isEqualTo(AFTER);
      Reply check = domain.admin().post("/admin/check", Map.of("topicPattern", topic.name()));
      assertThat(check.expect(200).json().required("inconsistent")).isEmpty();
    }
  }

  /** Returns the steps at which the connection ends, counted from 1. */
  private static List<Integer> interrupted(List<String> all) {
    return IntStream.range(1, all.size())
        .filter(
            step ->
                Soak.ON
                    || all.get(step - 1).startsWith(COPY)
                    || all.get(step - 1).equals(TransactionSteps.COMMIT))
        .boxed()
        .toList();
  }

  /** Returns a topic whose next cut keeps one latest event, replaces one, and adds one. */
  private RestTopic newTopic() {
    RestTopic topic = RestTopic.in(domain, Map.of("latestPerKey", true));
    for (String id : List.of("a1", "b1", "a2", "c1", "b2")) {
      topic.publish(id, Map.of("key", id.substring(0, 1))).expect(201);
    }
    topic.purge(2).expect(200);
    return topic;
  }

  /** Returns the ids of the latest events, and those of the retained ones. */
  private static List<List<String>> content(RestTopic topic) {
    return List.of(RestTopic.ids(topic.latest("")), RestTopic.ids(topic.read("")));
  }
}
