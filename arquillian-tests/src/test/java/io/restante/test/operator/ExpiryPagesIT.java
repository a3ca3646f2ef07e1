package io.restante.test.operator;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.overview.Rounds;
import io.restante.test.queue.RestQueue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An operator sees that messages expire and are not moved, and changes the settings. */
class ExpiryPagesIT extends BrowserCase {
  @Test
  void expiredMessagesAndAMissingTargetAreShown() {
    RestQueue queue = RestQueue.named(domain, "positions");
    queue.put(Map.of("defaultTtlSeconds", 1)).expect(201);
    open(queue.resource());
    tab.begin(tab.head(), "Edit")
        .fill("Queue for expired messages (empty: none)", "LATE")
        .confirm("Save");
    Rounds.begin();
    queue.enqueueAll(List.of("1", "2", "3"));
    patiently().until(() -> !queue.finding("NOT_MOVED").isEmpty());
    Rounds.next();

    tab.show(at(""), "3 messages have expired")
        .shows("The queue does not exist")
        .inspect("overview-expiry");
    tab.show(at(queue.resource()), "LATE").inspect("queue-expiry");
    tab.begin(tab.head(), "Edit")
        .fill("Queue for expired messages (empty: none)", "")
        .confirm("Save");

    assertThat(queue.get().text("expiryQueue")).isEmpty();
  }

  @Test
  void copiesReturnToTheirSource() {
    RestQueue dead = RestQueue.in(domain, Map.of());
    RestQueue orders = RestQueue.in(domain, Map.of("deadLetterQueue", dead.name()));
    orders.enqueueAll(List.of("1", "2", "3"));
    orders.parkAll();
    patiently().until(() -> dead.counter("storedMessages") == 3);
    RestQueue.Given copy = dead.take();
    dead.result("release", copy);

    open(dead.resource() + "/messages/" + copy.id());
    tab.begin(tab.head(), "Return to source").confirm("Return to source");
    assertThat(orders.drain()).hasSize(1);
    tab.show(at(dead.resource()), "Return to sources");
    tab.begin(tab.head(), "Return to sources").confirm("Return 2 messages");

    patiently().until(() -> orders.counter("storedMessages") == 2);
  }
}
