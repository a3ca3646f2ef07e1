package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.group.RestGroup;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Redrive, Seek and Replay select what the page shows, and say what they do. */
class TrueDeadLettersIT extends BrowserCase {
  @Test
  void redriveOfTheRowWithoutAReasonLeavesOtherReasons() {
    RestQueue queue = queue("orders", Map.of("maxAttempts", 1));
    park(queue, "NO_STOCK", 3);
    queue.enqueueAll(List.of("m1", "m2"));
    queue.parkAll();

    open("dead-letters").begin(tab.row("no reason"), "Redrive").says("2 messages will return");
    tab.inspect("truth-no-reason");
    tab.confirm("Redrive 2 messages").shows("no reason, 2 of 2");

    assertThat(queue.drain()).containsExactly("m1", "m2");
  }

  @Test
  void deadLettersBeyondTheLimitOfAQueueAreCountedListedAndRedriven() {
    RestQueue queue = queue("orders", Map.of("maxAttempts", 1, "maxDeadLetterMessages", 1));
    park(queue, "LATE", 4);
    for (int limit = 1; limit <= 4; limit++) {
      assertThat(listed(queue, limit)).containsExactly("LATE-0", "LATE-1", "LATE-2", "LATE-3");
    }
    JsonNode totals = domain.admin().get(api("overview")).json().path("totals");
    assertThat(totals.path("deadLetterMessages").asInt()).isEqualTo(4);

    open("queues").shows("1 + 3");
    tab.show(at("queues/orders?show=dead"), "3 dead letters beyond the limit").shows("LATE-3");
    assertThat(tab.row("LATE").locator("td.number")).hasText("4");
    tab.inspect("truth-beyond-the-limit");
    // The queue then has only pending dead letters.
    queue.act("cancel", "LATE-0").expect(200);
    tab.show(at("dead-letters"), "LATE").begin(tab.row("LATE"), "Redrive");
    tab.confirm("Redrive 3 messages").shows("LATE, 3 of 3");

    assertThat(queue.drain()).containsExactly("LATE-1", "LATE-2", "LATE-3");
  }

  @Test
  void deadLettersBeyondTheLimitOfAGroupAreCountedListedAndRedriven() {
    RestGroup group = group(Map.of("maxAttempts", 1, "maxDeadLetters", 1));
    group.publish("e1", "e2", "e3", "e4");
    group.lease(4).forEach(event -> group.result("nack", event, Map.of("reason", "LATE")));

    open(group.resource()).shows("e4").begin(tab.row("LATE"), "Redrive").says("stays paused");
    tab.press("Redrive 4 dead letters").says("Done for 4").inspect("truth-group-limit");
    tab.confirm("Close").begin(tab.head(), "Resume").confirm("Resume");

    assertThat(group.consume(9)).containsExactly("e1", "e2", "e3", "e4");
  }

  @Test
  void redriveIntoAFullQueueSaysWhyItWaits() {
    RestQueue queue = queue("orders", Map.of("maxAttempts", 1));
    RestQueue target = queue("support", Map.of("maxStoredMessages", 1));
    park(queue, "LATE", 2);
    String job = queue.startRedrive(Map.of("max", 2, "to", "support")).expect(202).text("jobId");

    open("queues/orders").shows("Redrive waits").shows("The target is full.");
    tab.inspect("truth-redrive-waits");
    assertThat(queue.redrive(job).path("waitingFor").asText()).isEqualTo("RESOURCE_EXHAUSTED");
    assertThat(queue.redrive(job).has("skippedFor")).isFalse();
    target.put(Map.of("maxStoredMessages", 2)).expect(200);

    assertThat(queue.awaitRedrive(job).has("waitingSince")).isFalse();
    tab.shows("Redrive is done");
  }

  @Test
  void seekHasOnePlaceAndShowsItsEffect() {
    RestGroup group = group(Map.of("maxAttempts", 1));
    group.publish("e1", "e2", "e3", "e4", "e5");
    group.result("nack", group.lease(3).get(0));

    open(group.resource()).shows("Checkpoint").begin(tab.head(), "Seek");
    assertThat(Tab.field(tab.dialog(), "Time")).hasCount(0);
    tab.fill("Position", "2").says("skips 1 event that").says("3 events to deliver");
    Tab.field(tab.dialog(), "To").selectOption("time");
    assertThat(Tab.field(tab.dialog(), "Position")).hasCount(0);
    tab.fill("Time", "2020-01-01T00:00").says("deletes 1 dead letter").says("5 events to deliver");
    tab.inspect("truth-seek");
    assertThat(group.counter("generation")).isEqualTo(1);

    Tab.field(tab.dialog(), "To").selectOption("END");
    Tab.field(tab.dialog(), "Deliver at once").check();
    tab.says("skips 4 events");
    group.publish("e6");
    tab.press("Seek").says("The group has moved.").says("1 event to deliver").confirm("Close");

    assertThat(group.consume(9)).containsExactly("e6");
  }

  @Test
  void positionsAreReadAsTheTablesPrintThem() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publishAll(IntStream.rangeClosed(1, 1_151).mapToObj(i -> "e" + i).toList());
    RestGroup group = RestGroup.of(topic, Map.of("start", "END"));

    open(group.resource()).shows("Checkpoint").begin(tab.head(), "Replay");
    for (String wrong : List.of("1,150,20", "1.150", "0x10", ";")) {
      tab.fill("Positions", "20,21").says("Positions: 20, 21");
      tab.fill("Positions", wrong).says("Positions must be whole numbers");
    }
    tab.fill("Positions", "7, 1,150").says("Positions: 7, 1150").inspect("truth-replay");
    tab.press("Replay").says("Replayed 2 events.").confirm("Close");
    assertThat(group.consume(9)).containsExactly("e7", "e1150");

    tab.show(at(topic.resource()), "e1142");
    Tab.field(tab.main(), "After the position").fill("1,100");
    tab.shows("e1101");
    Tab.field(tab.main(), "After the position").fill("1.100");
    tab.shows("After the position must be a whole number");
  }

  private RestGroup group(Map<String, ?> settings) {
    return RestGroup.of(RestTopic.in(domain, Map.of()), settings);
  }

  /** Returns the ids of all pages of dead letters. */
  private List<String> listed(RestQueue queue, int limit) {
    String path = queue.path() + "/dead-letters?includePending=true&limit=" + limit;
    List<String> ids = new ArrayList<>();
    JsonNode page = null;
    do {
      String cursor = page == null ? "" : "&cursor=" + page.path("nextCursor").asText();
      page = domain.admin().get(path + cursor).expect(200).json();
      ids.addAll(page.findValuesAsText("messageId"));
    } while (page.path("hasMore").asBoolean());
    return ids;
  }
}
