package io.restante.test.overview;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.inbox.InboxRows;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Dead letters by reason. */
@ExtendWith(OwnResources.class)
record DeadLetterReasonsIT(TestDomain domain) {
  @Test
  void resourcesWithTheMostComeFirstAndEveryPageSizeGivesTheSameList() {
    park(queue("few"), "TIMEOUT", 2);
    RestQueue many = queue("many");
    park(many, "TIMEOUT", 1);
    park(many, "NO_STOCK", 3);
    Instant between = TestServer.now().plusSeconds(1);
    TestServer.advanceClock(Duration.ofSeconds(2));
    park(many, "WRONG_PRICE", 2);
    queue("none").enqueue("m").expect(201);

    for (int limit = 1; limit <= 5; limit++) {
      assertThat(all(domain.admin(), "limit=" + limit))
          .containsExactly(
              "queues/many NO_STOCK 3",
              "queues/many WRONG_PRICE 2",
              "queues/many TIMEOUT 1",
              "queues/few TIMEOUT 2");
    }
    assertThat(all(domain.admin(), "reason=TIMEOUT"))
        .containsExactly("queues/many TIMEOUT 1", "queues/few TIMEOUT 2");
    assertThat(all(domain.admin(), "of=queues/few")).containsExactly("queues/few TIMEOUT 2");
    assertThat(all(domain.admin(), "since=" + between))
        .containsExactly("queues/many WRONG_PRICE 2");
    RestClient ofFew =
        domain
            .principal(
                domain.grant("deadletter:read", "queues/f*"), domain.grant("queue:manage", "*"))
            .client();
    assertThat(all(ofFew, "")).containsExactly("queues/few TIMEOUT 2");
    for (String pattern : List.of("*", "mailboxes/*", "queues/*x", "queues")) {
      Refusals.requireInvalid(domain.admin().get(path("of=" + pattern)), "of");
    }
  }

  @Test
  void groupsAndTheInboxHaveCountsToo() {
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of("maxAttempts", 1));
    group.publish("e1", "e2");
    group.lease(2).forEach(event -> group.result("nack", event, Map.of("reason", "NO_STOCK")));
    new InboxRows(domain.domain(), "shop orders").dead("m1", 1);
    new InboxRows(domain.domain(), "billing").dead("m1", 1);
    Rows.change(
        "UPDATE inbox SET last_error = IF(scope = 'billing', 'java.io.IOException: no: way',"
            + " 'a.Outer caused by b.Inner: text') WHERE domain = ?",
        domain.domain());

    assertThat(all(domain.admin(), "of=topics/*"))
        .containsExactly(group.resource() + " NO_STOCK 2");
    assertThat(all(domain.admin(), "of=" + group.topic().resource() + "/groups/*")).hasSize(1);
    assertThat(all(domain.admin(), "of=inbox/*&limit=1"))
        .containsExactly("inbox/billing java.io.IOException 1", "inbox/shop%20orders a.Outer 1");
    assertThat(
            all(
                domain.principal(domain.grant("inbox:operate", "inbox/shop*")).client(),
                "of=inbox/*"))
        .hasSize(1);
  }

  @Test
  @Tag("slow")
  void onlyTheNewestTenThousandOfAResourceAreCounted() {
    String insert =
        "INSERT INTO inbox (domain, scope, message_id, message_type, message_version, conversation_id,"
            + " received_at, updated_at, dead_at, attempts, last_error)"
            + " SELECT ?, CONCAT('s', seq % 6), seq, 't', 1, 'c', UTC_TIMESTAMP(3), UTC_TIMESTAMP(3),"
            + " UTC_TIMESTAMP(3) + INTERVAL seq * 1000 MICROSECOND, 1, IF(seq = 0, 'Oldest', 'Newer') FROM seq_0_to_60000";
    Rows.change(insert, domain.domain());
    try {
      JsonNode page = domain.admin().get(path("of=inbox/*")).expect(200).json();

      assertThat(page.findValuesAsText("count")).hasSize(5).containsOnly("10000");
      assertThat(page.findValuesAsText("partial"))
          .containsExactly("true", "false", "false", "false", "false");
      assertThat(all(domain.admin(), "of=inbox/*")).hasSize(6);
    } finally {
      Rows.change("DELETE FROM inbox WHERE domain = ?", domain.domain());
    }
  }

  private RestQueue queue(String name) {
    RestQueue queue = RestQueue.named(domain, name);
    queue.put(Map.of("maxAttempts", 1)).expect(201);
    return queue;
  }

  private static void park(RestQueue queue, String reason, int messages) {
    for (int i = 0; i < messages; i++) {
      queue.enqueue(reason + i).expect(201);
      queue.result("nack", queue.take(), Map.of("reason", reason));
    }
  }

  private String path(String query) {
    return "/domains/" + domain.domain() + "/dead-letters?" + query;
  }

  private List<String> all(RestClient caller, String query) {
    List<String> counts = new ArrayList<>();
    String cursor = "";
    JsonNode page;
    do {
      page = caller.get(path(query + cursor)).expect(200).json();
      for (JsonNode row : page.path("deadLetters")) {
        counts.add(
            row.path("resource").asText()
                + " "
                + row.path("reason").asText()
                + " "
                + row.path("count"));
      }
      cursor = "&cursor=" + page.path("nextCursor").asText();
    } while (page.path("hasMore").asBoolean());
    return counts;
  }
}
