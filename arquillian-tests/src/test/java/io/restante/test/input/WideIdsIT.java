package io.restante.test.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Ids and keys with all visible ASCII characters. */
@ExtendWith(OwnResources.class)
record WideIdsIT(TestDomain domain) {
  private static final String ALL =
      IntStream.rangeClosed('!', '~').mapToObj(Character::toString).collect(Collectors.joining());

  static Stream<String> ids() {
    return Stream.of(ALL, "\\\"".repeat(64), "tenant/17", "%2F");
  }

  @ParameterizedTest
  @MethodSource("ids")
  void messageKeepsItsIdAndKeyUntilItsRedrive(String id) {
    RestQueue queue = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY", "maxAttempts", 1));
    queue.enqueueOrdered(id, id).expect(201);
    queue.enqueueOrdered(id, id).expect(200);
    queue.enqueueOrdered("behind", id).expect(201);

    RestQueue.Given first = queue.take(Map.of("maxMessages", 2, "requestId", id));
    assertThat(first.messageId()).isEqualTo(id);
    assertThat(queue.result("nack", first)).isEqualTo("DEAD_LETTERED");
    Reply counted =
        queue
            .caller()
            .post(
                queue.path() + "/dead-letters/redrive",
                Map.of("max", 9, "dryRun", true, "filter", Map.of("orderingKey", id)));
    assertThat(counted.expect(200).text("redriven")).isEqualTo("1");
    assertThat(queue.act("redrive", encode(id)).expect(200).text("orderingKey")).isEqualTo(id);
    assertThat(queue.drain()).containsExactly("behind", id);
  }

  @ParameterizedTest
  @MethodSource("ids")
  void eventIsFoundByItsTypeAndKey(String id) {
    RestTopic topic = RestTopic.in(domain, Map.of("latestPerKey", true));
    // A pattern may have a * only at its end.
    String key = id.replaceFirst("[*].*", "*");
    Map<String, ?> filter =
        Map.of("types", List.of(id.substring(0, 2) + "*"), "keys", List.of(key));
    RestGroup group = RestGroup.of(topic, Map.of("ordering", "STRICT_PER_KEY", "filter", filter));
    Map<String, ?> fields = Map.of("type", id, "key", id, "correlationId", id);
    topic.publish(id, fields).expect(201);
    topic.publish("other", Map.of("key", "other")).expect(201);
    topic.publish("second", fields).expect(201);

    Reply page = topic.read("limit=1&type=" + encode(id) + "&key=" + encode(id));
    assertThat(RestTopic.ids(page)).containsExactly(id);
    assertThat(page.json().at("/events/0/correlationId").asText()).isEqualTo(id);
    assertThat(group.consume(9)).containsExactly(id);
    assertThat(group.consume(9)).containsExactly("second");
    topic.purge(3).expect(200);
    topic.deleteLatest(encode(id)).expect(204);
    assertThat(RestTopic.ids(topic.latest(""))).containsExactly("other");
  }

  @ParameterizedTest
  @MethodSource("ids")
  void envelopeIsAcknowledgedByItsId(String id) {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit(id).expect(201);
    String sender = domain.admin().get("/whoami").text("principalId");

    Reply done =
        mailbox
            .caller()
            .post(
                mailbox.path() + "/acknowledgements",
                Map.of("items", List.of(Map.of("sender", sender, "messageId", id))));

    assertThat(done.expect(200).json().at("/items/0/result").asText()).isEqualTo("COMMITTED");
    mailbox.submit(id).expect(200);
  }

  @Test
  void recordsAreListedByAPrefixWithoutWildcards() {
    String records = RestCollection.in(domain, Map.of()).path() + "/records";
    for (String key : List.of("a%1", "a%2", "a_1", "ab", "a*", ALL)) {
      domain.admin().put(records + "/" + encode(key), Map.of("value", key)).expect(201);
    }

    Reply first = domain.admin().get(records + "?limit=1&prefix=a%25");
    Reply second = domain.admin().get(records + "?prefix=a%25&cursor=" + first.text("nextCursor"));

    assertThat(first.json().findValuesAsText("key")).containsExactly("a%1");
    assertThat(second.json().findValuesAsText("key")).containsExactly("a%2");
    assertThat(domain.admin().get(records + "/" + encode(ALL)).text("value")).isEqualTo(ALL);
  }

  @Test
  void idWithASpaceOrAnotherAlphabetIsRefusedWithTheCharacter() {
    RestQueue queue = RestQueue.in(domain, Map.of());

    assertThat(Refusals.requireInvalid(queue.enqueue("a b"), "messageId").text("detail"))
        .endsWith("' '");
    assertThat(Refusals.requireInvalid(queue.enqueue("é"), "messageId").text("detail"))
        .endsWith("U+00E9");
  }

  private static String encode(String id) {
    return URLEncoder.encode(id, UTF_8);
  }
}
