package io.restante.test.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestPrincipal;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The messages, envelopes and events of planned occurrences. */
class ScheduleSendIT extends ScheduleCase {
  @Test
  void eachKindOfTargetGetsItsItemAtThePlannedInstant() {
    TestPrincipal owner = owner("mailbox:submit");
    RestMailbox mailbox = domain.mailbox();
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestSchedule message =
        create(
            "message", Map.of("ttlSeconds", 600, "send", with(to(queue), "headers", headers(30))));
    RestSchedule event = create("event", Map.of("send", with(to(topic), "key", "k")));
    RestSchedule envelope = named("envelope").as(owner);
    envelope.put(settings(Map.of("send", with(to(mailbox), "ttlSeconds", 7_200)))).expect(201);
    RestSchedule later = create("later", Map.of("at", time(66)));

    workAt(65);

    assertThat(
            fields(
                queue.receive().json().at("/deliveries/0"),
                "messageId",
                "payload",
                "headers/h29",
                "headers/restante.schedule",
                "headers/restante.dueAt"))
        .containsExactly(id(message, 60), "report", "v29", "message", time(60).toString());
    assertThat(second(queue.inspect(id(message, 60)).json().path("expiresAt"))).isEqualTo(660);
    assertThat(mailbox.pullAll(10))
        .flatExtracting(each -> fields(each, "messageId", "sender", "body"))
        .containsExactly(id(envelope, 60), owner.id(), "aGVsbG8=");
    assertThat(second(mailbox.pullAll(10).get(0).path("expiresAt"))).isEqualTo(7_265);
    assertThat(topic.readAll(10))
        .flatExtracting(each -> fields(each, "eventId", "type", "key", "payload"))
        .containsExactly(id(event, 60), "close", "k", "prices");
    assertThat(message.get().text("revision")).isEqualTo("1");
    assertThat(history(later)).isEmpty();
  }

  @Test
  void orderingKeyIsTheNameOfTheScheduleUnlessTheItemHasOne() {
    RestQueue strict = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    create("plain", Map.of("send", to(strict)));
    create("keyed", Map.of("send", with(to(strict), "orderingKey", "own")));

    workAt(60);

    assertThat(strict.receive(Map.of("maxMessages", 10)).json().findValuesAsText("orderingKey"))
        .containsExactlyInAnyOrder("plain", "own");
  }

  @Test
  void idThatTheTargetKnowsIsADuplicateWithAnyContent() {
    RestMailbox mailbox = domain.mailbox();
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestQueue strict = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    RestSchedule message = create("message", Map.of("send", to(strict)));
    RestSchedule envelope = create("envelope", Map.of("send", to(mailbox)));
    RestSchedule same = create("same", Map.of("send", to(mailbox)));
    RestSchedule event = create("event", Map.of("send", to(topic)));
    strict.enqueueOrdered(id(message, 60), "k").expect(201);
    mailbox.submit(id(envelope, 60)).expect(201);
    mailbox.submit(id(same, 60), "hello".getBytes(StandardCharsets.UTF_8)).expect(201);
    topic.publish(id(event, 60)).expect(201);

    workAt(120);

    assertThat(List.of(message, envelope, same, event))
        .allSatisfy(each -> assertThat(history(each)).containsExactly("DUPLICATE 60", "SENT 120"));
    assertThat(strict.counter("storedMessages")).isEqualTo(2);
    assertThat(mailbox.count()).isEqualTo(4);
    assertThat(topic.readAll(10)).hasSize(2);
  }

  @Test
  @Tag("slow")
  void clockThatIsSetBackRepeatsNothingAlsoIfTheTargetForgotTheIds() {
    RestSchedule same = create("same", Map.of());
    RestSchedule changed = create("changed", Map.of());
    workAt(60);
    delete(queue);
    queue.put(Map.of()).expect(201);
    setClock(0);
    changed.put(Map.of("cron", "* * * * *")).expect(200);

    workAt(120);

    assertThat(receiveAll(queue)).containsExactlyInAnyOrder(id(same, 120), id(changed, 120));
    assertThat(history(changed)).containsExactly("SENT 60", "SENT 120");
  }

  @Test
  @Tag("slow")
  void overlapDependsOnTheStateOfTheLastMessage() {
    Map<RestSchedule, RestQueue> targets = new LinkedHashMap<>();
    for (String overlap : List.of("ALLOW", "SKIP", "REPLACE")) {
      for (String state : List.of("READY", "LEASED", "SCHEDULED", "ACKED", "PARKED")) {
        RestQueue target =
            RestQueue.in(
                domain,
                Map.of("retryBaseMillis", 300_000, "maxAttempts", state.equals("PARKED") ? 1 : 2));
        targets.put(
            create(overlap + "." + state, Map.of("overlap", overlap, "send", to(target))), target);
      }
    }
    workAt(60);
    targets.forEach(this::moveFirstMessageToTheStateInTheName);

    workAt(120);

    assertThat(targets.keySet())
        .extracting(
            each ->
                each.name()
                    + fields(
                        each.occurrences("").json().path("occurrences"),
                        "1/messageState",
                        "0/outcome"))
        .containsExactly(
            "ALLOW.READY[READY, SENT]",
            "ALLOW.LEASED[LEASED, SENT]",
            "ALLOW.SCHEDULED[SCHEDULED, SENT]",
            "ALLOW.ACKED[ACKED, SENT]",
            "ALLOW.PARKED[DEAD_LETTERED, SENT]",
            "SKIP.READY[READY, OVERLAP]",
            "SKIP.LEASED[LEASED, OVERLAP]",
            "SKIP.SCHEDULED[SCHEDULED, OVERLAP]",
            "SKIP.ACKED[ACKED, SENT]",
            "SKIP.PARKED[DEAD_LETTERED, SENT]",
            "REPLACE.READY[CANCELLED, SENT]",
            "REPLACE.LEASED[CANCELLED, SENT]",
            "REPLACE.SCHEDULED[CANCELLED, SENT]",
            "REPLACE.ACKED[ACKED, SENT]",
            "REPLACE.PARKED[DEAD_LETTERED, SENT]");
    workAt(180);
    assertThat(history(named("SKIP.READY"))).containsExactly("SENT 60", "OVERLAP 120 to 180 (2)");
    assertThat(receiveAll(targets.get(named("REPLACE.READY"))))
        .containsExactly(id(named("REPLACE.READY"), 180));
  }

  private void moveFirstMessageToTheStateInTheName(RestSchedule schedule, RestQueue target) {
    switch (schedule.name().substring(schedule.name().indexOf('.') + 1)) {
      case "LEASED" -> target.take(Map.of("leaseSeconds", 300));
      case "SCHEDULED", "PARKED" -> target.result("nack", target.take());
      case "ACKED" -> target.result("ack", target.take());
      default -> assertThat(target.state(id(schedule, 60))).isEqualTo("READY");
    }
  }

  @Test
  @Tag("slow")
  void lastMessageGivesWayOnlyIfItHasExpiredOrANewOneIsSent() {
    RestQueue full = RestQueue.in(domain, Map.of("maxStoredMessages", 1));
    RestQueue overfull = RestQueue.in(domain, Map.of());
    RestSchedule fits = create("fits", Map.of("overlap", "REPLACE", "send", to(full)));
    RestSchedule refused = create("refused", Map.of("overlap", "REPLACE", "send", to(overfull)));
    RestSchedule expired = create("expired", Map.of("overlap", "SKIP", "ttlSeconds", 60));
    workAt(60);
    overfull.enqueue("other").expect(201);
    overfull.put(Map.of("maxStoredMessages", 1)).expect(200);

    workAt(120);

    assertThat(receiveAll(full)).containsExactly(id(fits, 120));
    assertThat(refused.state()).isEqualTo("REFUSED RESOURCE_EXHAUSTED");
    assertThat(overfull.state(id(refused, 60))).isEqualTo("READY");
    assertThat(history(expired)).containsExactly("SENT 60", "SENT 120");
  }

  /** At 1,200 s after an instant, only the schedules with a delay of 600 to 1,200 s may send. */
  @Test
  @Tag("slow")
  void spreadIsFixedForEachScheduleAndLatenessCountsFromTheDelayedTime() {
    Map<String, ?> spread =
        Map.of("every", "PT1H", "spreadSeconds", 1_800, "catchUp", 0, "graceSeconds", 600);
    List<RestSchedule> all = IntStream.range(0, 40).mapToObj(i -> create("s" + i, spread)).toList();

    workAt(3_600 + 1_200);
    workAt(3_600 + 1_800);
    workAt(7_200 + 1_200);

    assertThat(all)
        .extracting(each -> String.join(", ", history(each)))
        .containsOnly("LATE 3600 to 7200 (2)", "SENT 3600, SENT 7200", "SENT 3600");
  }
}
