package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.StoppedClock;
import io.restante.test.queue.RestQueue.Given;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Retry delays with jitter. When an attempt fails, the random time of the next one is stored. The
 * message can be received from exactly that millisecond on. Earlier receives do not change this.
 */
class JitterIT {

  private static final Duration DELAY = Duration.ofHours(1);
  private static final Duration LEASE = Duration.ofSeconds(30);

  private static TestDomain domain;

  private final Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
  private final RestQueue queue =
      RestQueue.in(
          domain,
          Map.of(
              "retryJitter", "FULL",
              "retryBaseMillis", DELAY.toMillis(),
              "retryMaxMillis", DELAY.toMillis()));

  @BeforeAll
  static void makeDomain() {
    domain = TestDomain.newDomain();
  }

  @AfterEach
  void releaseClock() {
    StoppedClock.release();
  }

  @Test
  void failedMessagesAreRetriedAtTheirStoredTimes() {
    StoppedClock.at(start);
    List<Given> given = sendAndReceive();

    given.forEach(delivery -> assertThat(queue.result("nack", delivery)).isEqualTo("SCHEDULED"));

    requireEachRetriedAtItsTime(start);
  }

  @Test
  void messagesWithExpiredLeasesAreRetriedAtTheirStoredTimes() {
    StoppedClock.at(start);
    Instant deadline = Instant.parse(sendAndReceive().get(0).leaseUntil());

    StoppedClock.at(deadline);
    applyDueTransitions();

    requireEachRetriedAtItsTime(deadline);
  }

  private List<Given> sendAndReceive() {
    queue.enqueueAll(IntStream.range(0, 8).mapToObj(i -> "m" + i).toList());
    return RestQueue.deliveries(
        queue.receive(Map.of("maxMessages", 8, "leaseSeconds", LEASE.toSeconds())));
  }

  private void requireEachRetriedAtItsTime(Instant failed) {
    List<Instant> drawn = IntStream.range(0, 8).mapToObj(i -> instant("m" + i)).toList();
    assertThat(drawn)
        .allMatch(instant -> instant.isAfter(failed) && !instant.isAfter(failed.plus(DELAY)))
        .doesNotHaveDuplicates();
    List<Instant> inOrder = drawn.stream().sorted().toList();
    List<Instant> came = new ArrayList<>();
    for (Instant instant : inOrder) {
      StoppedClock.at(instant.minusMillis(1));
      assertThat(RestQueue.deliveries(queue.receive())).isEmpty();
      StoppedClock.at(instant);
      Given given = queue.take();
      assertThat(queue.result("ack", given)).isEqualTo("ACKED");
      came.add(drawn.get(Integer.parseInt(given.messageId().substring(1))));
    }
    assertThat(came).isEqualTo(inOrder);
  }

  private Instant instant(String messageId) {
    return Instant.parse(queue.inspect(messageId).expect(200).text("notBefore"));
  }

  /** Sends a receive that is too small for any message. It still applies the due transitions. */
  private void applyDueTransitions() {
    assertThat(RestQueue.deliveries(queue.receive(Map.of("maxBytes", 1)))).isEmpty();
  }
}
