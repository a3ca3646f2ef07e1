package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.request.Refusals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** One token that settles all deliveries of a receive. */
@ExtendWith(OwnResources.class)
record GroupPageTokenIT(RestGroup group) {

  private Reply page() {
    group.publish("e1", "e2", "e3");
    return group.receive(Map.of("maxEvents", 10)).expect(200);
  }

  private static Reply settle(RestGroup in, String how, Reply page, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(fields);
    body.put("pageToken", page.text("pageToken"));
    return in.caller().post(in.path() + "/deliveries/" + how, body);
  }

  @Test
  void pageTokenSettlesOnlyTheDeliveriesThatAreStillHeld() {
    Reply page = page();
    group.result("release", RestGroup.deliveries(page).get(1));
    Delivery again = group.take();
    RestGroup retried = group.as(group.caller().withKey(group.name()));

    assertThat(settle(retried, "ack", page, Map.of()).text("settled")).isEqualTo("2");

    assertThat(settle(retried, "ack", page, Map.of()).text("settled")).isEqualTo("2");
    assertThat(settle(group, "ack", page, Map.of()).text("settled")).isEqualTo("0");
    assertThat(group.result("ack", again)).isEqualTo("ACKED");
    assertThat(group.counter("checkpoint")).isEqualTo(3);
  }

  @Test
  void pageIsRenewedAndReportedAsFailed() {
    group.put(Map.of("maxAttempts", 1)).expect(200);
    Reply page = page();

    Refusals.requireInvalid(
        settle(group, "renew", page, Map.of("leaseSeconds", 301)), "leaseSeconds");
    assertThat(settle(group, "renew", page, Map.of("leaseSeconds", 300)).text("settled"))
        .isEqualTo("3");
    settle(group, "nack", page, Map.of("reason", "DOWN")).expect(200);

    assertThat(group.deadLetters("").json().findValuesAsText("reason"))
        .containsExactly("DOWN", "DOWN", "DOWN");
  }

  @Test
  void pageTokenIsValidOnlyAsSuchAndOnlyForItsGroupAndGeneration() {
    Reply page = page();

    assertThat(RestGroup.results(group.settle("ack", List.of(page.text("pageToken")), Map.of())))
        .containsExactly("TOKEN_INVALID");
    Refusals.requireInvalid(
        settle(group, "ack", page, Map.of("items", List.of(Map.of("token", "x")))), "items");
    assertThat(settle(RestGroup.of(group.topic(), Map.of()), "ack", page, Map.of()).code())
        .isEqualTo("TOKEN_INVALID");
    group.seek("BEGINNING").expect(200);
    assertThat(settle(group, "ack", page, Map.of()).code()).isEqualTo("TOKEN_INVALID");
  }
}
