package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceRows;
import io.restante.test.ctl.Ctl;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The lists of dead letters with {@code includeContent}. */
@Tag("slow")
@ExtendWith(OwnResources.class)
record DeadLetterContentIT(TestDomain domain, RestQueue queue, RestTopic topic) {
  @Test
  void pagesHaveTheOrderOfTheSendsAndThenThePendingDeadLetters() {
    queue.put(Map.of("maxDeadLetterMessages", 3)).expect(200);
    queue.enqueueAll(List.of("a", "b", "c", "d", "e", "ready"));
    List<RestQueue.Given> leased = RestQueue.deliveries(queue.receive(Map.of("maxMessages", 5)));
    leased.reversed().forEach(each -> queue.result("nack", each, Map.of("final", true)));

    assertThat(pages(queue, "&limit=2", "messageId")).containsExactly("c d", "e");
    assertThat(pages(queue, "&limit=2&includePending=true", "messageId"))
        .containsExactly("c d", "e", "a b");
  }

  @Test
  void eachShownMessageIsAuditedAndADamagedOneFailsNoOther() {
    queue.enqueueAll(List.of("a", "damaged", "b", "other"));
    for (String reason : List.of("WANTED", "WANTED", "WANTED", "OTHER")) {
      queue.result("nack", queue.take(), Map.of("final", true, "reason", reason));
    }
    QueueRows.change(
        queue,
        "UPDATE queue_body b JOIN queue_message m USING (queue_id, sequence)"
            + " SET b.body = REVERSE(b.body) WHERE queue_id = %d AND m.message_id = 'damaged'");
    TestPrincipal reader = domain.principalWith("deadletter:read", "queue:read");

    JsonNode letters =
        list(queue.as(reader), "&reason=WANTED").expect(200).json().path("deadLetters");

    assertThat(letters.findValuesAsText("messageId")).containsExactly("a", "damaged", "b");
    assertThat(letters.at("/1/contentError/code").asText()).isEqualTo("STORAGE_DAMAGED");
    JsonNode audited = domain.audit("message.read");
    assertThat(audited.findValuesAsText("messageId")).containsExactlyInAnyOrder("a", "b");
    assertThat(audited.findValuesAsText("principalId")).containsOnly(reader.id());
    assertThat(letters.at("/2/content")).isEqualTo(queue.payload("b").json());
    queue.delete(true).expect(204);
  }

  @Test
  void contentNeedsTheGrantOfItsOwnRoute() {
    RestGroup group = RestGroup.of(topic, Map.of());
    TestPrincipal lister =
        domain.principalWith("deadletter:read", "queue:inspect", "queue:consume", "group:consume");

    Refusals.require(list(queue.as(lister), ""), 403, "FORBIDDEN");
    Refusals.require(list(group.as(lister), ""), 403, "FORBIDDEN");
    Refusals.require(list(queue.as(domain.principalWith("queue:read")), ""), 403, "FORBIDDEN");
    list(queue.as(domain.principalWith("queue:inspect", "queue:read")), "").expect(200);
    list(group.as(domain.principalWith("deadletter:read", "topic:read")), "").expect(200);
  }

  @Test
  void pageHasAtMostOneMebibyteOrOneLargerItem() {
    Map<String, ?> limit = Map.of("payloadLimitBytes", 2 << 20);
    queue.put(limit).expect(200);
    topic.put(limit).expect(200);
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 1));
    int number = 0;
    for (int bytes : List.of(400_000, 400_000, 400_000, 1_500_000, 10)) {
      Map<String, ?> content = Map.of("payload", "x".repeat(bytes));
      queue.enqueue("m" + ++number, content).expect(201);
      topic.publish("m" + number, content).expect(201);
      queue.result("nack", queue.take(), Map.of("final", true));
      group.result("nack", group.take());
    }

    assertThat(pages(queue, "", "messageId")).containsExactly("m1 m2", "m3", "m4", "m5");
    assertThat(pages(group, "", "eventId")).containsExactly("m1 m2", "m3", "m4", "m5");
  }

  @Test
  void damagedOrLostEventFailsNoOther() {
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 1));
    group.publish("damaged", "whole", "lost", "other");
    for (String reason : List.of("WANTED", "WANTED", "WANTED", "OTHER")) {
      group.result("nack", group.take(), Map.of("reason", reason));
    }
    long key = ResourceRows.of("topic", topic.domain(), topic.name()).key();
    Rows.change(
        "UPDATE topic_body SET body = REVERSE(body) WHERE topic_id = ? AND position = 1", key);
    Rows.change("DELETE FROM topic_event WHERE topic_id = ? AND position = 3", key);

    JsonNode letters = list(group, "&reason=WANTED").expect(200).json().path("deadLetters");

    assertThat(letters).hasSize(3);
    assertThat(letters.at("/2/contentError/code").asText()).isEqualTo("STORAGE_DAMAGED");
    assertThat(letters.at("/0/contentError/code").asText()).isEqualTo("STORAGE_DAMAGED");
    assertThat(letters.at("/1/content")).isEqualTo(topic.read(2).json());
    group.delete().expect(204);
    topic.delete(true).expect(204);
  }

  @Test
  void savedLineHasThePayloadAndThenTheFieldsOfTheMessage(@TempDir Path directory) {
    queue.enqueue("m", Map.of("payload", 1, "priority", 7, "fairnessKey", "k")).expect(201);
    queue.result("nack", queue.take(), Map.of("final", true, "reason", "BAD", "detail", "Why"));

    assertThat(Ctl.of(domain, directory).ok("dead-letters save " + queue.name()))
        .isEqualTo(
            """
            {"headers":{},"payload":1,"messageId":"m","priority":7,"fairnessKey":"k",\
            "enqueuedAt":"%s","attempts":1,"reason":"BAD","detail":"Why"}
            """,
            queue.inspect("m").text("enqueuedAt"));
  }

  private static Reply list(RestResource<?> source, String query) {
    return source.caller().get(source.path() + "/dead-letters?includeContent=true" + query);
  }

  /** Returns the ids of each page. */
  private static List<String> pages(RestResource<?> source, String query, String id) {
    List<String> pages = new ArrayList<>();
    String cursor = "";
    JsonNode page;
    do {
      page = list(source, query + cursor).expect(200).json();
      List<String> ids = new ArrayList<>();
      page.path("deadLetters").forEach(dead -> ids.add(dead.path(id).asText()));
      pages.add(String.join(" ", ids));
      cursor = "&cursor=" + page.path("nextCursor").asText();
    } while (page.path("hasMore").asBoolean());
    return pages;
  }
}
