package io.restante.test.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The field {@code ordered} of the batch routes for messages, events and envelopes. */
@ExtendWith(OwnResources.class)
record OrderedBatchIT(TestDomain domain) {
  private static final String SMALL = "AAAA";
  private static final String TOO_LARGE = SMALL.repeat(100);

  enum Kind {
    MESSAGES,
    EVENTS,
    ENVELOPES
  }

  @ParameterizedTest
  @EnumSource
  void aRefusedItemRefusesOnlyTheLaterItemsOfItsTarget(Kind kind) {
    String target = create(kind);
    List<Map<String, String>> items =
        List.of(
            item(kind, target, "1", SMALL),
            item(kind, target, "2", TOO_LARGE),
            item(kind, create(kind), "3", SMALL),
            item(kind, target, "4", SMALL));

    int tooLarge = kind == Kind.ENVELOPES ? 413 : 400;

    Reply reply = send(kind, true, items);

    assertThat(RestTopic.statuses(reply)).containsExactly(201, tooLarge, 201, 409);
    assertThat(reply.json().at("/items/3/problem/code").asText()).isEqualTo("CONFLICT");
    assertThat(RestTopic.statuses(send(kind, false, items)))
        .containsExactly(200, tooLarge, 200, 201);
  }

  @ParameterizedTest
  @EnumSource
  void aMalformedItemRefusesLaterItemsButADuplicateDoesNot(Kind kind) {
    String target = create(kind);
    Map<String, String> first = item(kind, target, "1", SMALL);
    Map<String, String> last = item(kind, target, "3", SMALL);

    Reply reply = send(kind, true, List.of(first, item(kind, target, "bad id", SMALL), last));

    assertThat(RestTopic.statuses(reply)).containsExactly(201, 400, 409);
    assertThat(RestTopic.statuses(send(kind, true, List.of(first, last))))
        .containsExactly(200, 201);
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheFirstItemOfAMissingTargetIsNotFound(Kind kind) {
    Reply reply =
        send(
            kind,
            true,
            List.of(item(kind, "missing", "1", SMALL), item(kind, "missing", "2", SMALL)));

    assertThat(RestTopic.statuses(reply)).containsExactly(404, 409);
  }

  private String create(Kind kind) {
    return switch (kind) {
      case MESSAGES -> RestQueue.in(domain, Map.of("payloadLimitBytes", 100)).name();
      case EVENTS -> RestTopic.in(domain, Map.of("payloadLimitBytes", 100)).name();
      case ENVELOPES -> domain.mailbox(Map.of("maxEnvelopeBytes", 100)).name();
    };
  }

  private static Map<String, String> item(Kind kind, String target, String id, String content) {
    return switch (kind) {
      case MESSAGES -> Map.of("queue", target, "messageId", id, "payload", content);
      case EVENTS -> Map.of("topic", target, "eventId", id, "type", "t", "payload", content);
      case ENVELOPES -> Map.of("mailbox", target, "messageId", id, "body", content);
    };
  }

  private Reply send(Kind kind, boolean ordered, List<Map<String, String>> items) {
    return RestClient.as(TestServer.adminToken())
        .post(
            "/domains/" + domain.domain() + "/" + kind.name().toLowerCase(Locale.ROOT),
            Map.of("ordered", ordered, "items", items))
        .expect(200);
  }
}
