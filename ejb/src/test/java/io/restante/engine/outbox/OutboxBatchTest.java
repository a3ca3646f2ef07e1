package io.restante.engine.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The states and races of a batch of events, as docs/internals/state-machines.md lists them. */
class OutboxBatchTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final String KEY = "webhook:7:backoff";

  @Test
  void claimPublishesAndRemovesTheKey() {
    OutboxEvent event = waiting(1, "webhook:7");

    event.claim(NOW);

    assertThat(event.state()).isEqualTo(OutboxEvent.State.PUBLISHED);
    assertThat(event.coalesceKey()).isNull();
    assertThat(event.attempts()).isOne();
    assertThat(event.availableAt()).isEqualTo(NOW.plusSeconds(120));
  }

  @Test
  void referenceToADeadLetterStaysPendingUntilTheBrokerHasIt() {
    OutboxEvent reference = claimed(1, OutboxEventType.DEAD_LETTER);
    assertThat(reference.state()).isEqualTo(OutboxEvent.State.PENDING);

    apply(List.of(reference), AttemptResult.done(1));

    assertThat(reference.state()).isEqualTo(OutboxEvent.State.DONE);
  }

  @Test
  void oneFailureInABatchCostsTheOthersNoAttempt() {
    List<OutboxEvent> events =
        LongStream.range(0, 500)
            .mapToObj(id -> claimed(id, OutboxEventType.ACKNOWLEDGEMENT))
            .toList();

    apply(
        events,
        LongStream.range(0, 500)
            .mapToObj(
                id -> id == 250 ? AttemptResult.aborted(id, "INTERNAL") : AttemptResult.done(id))
            .toArray(AttemptResult[]::new));

    assertThat(events).allMatch(event -> event.attempts() == 1);
    assertThat(events).filteredOn(OutboxEvent::isOpen).map(OutboxEvent::id).containsExactly(250L);
  }

  @Test
  void fullMailboxCostsNoAttemptUntilTheTimeToLiveHasPassed() {
    OutboxEvent event = claimed(1, OutboxEventType.ACKNOWLEDGEMENT);
    for (int attempt = 0; attempt < 2 * OutboxEvent.MAX_ATTEMPTS; attempt++) {
      apply(List.of(event), AttemptResult.noRoom(1, Duration.ofMillis(1), Duration.ofHours(1)));
      assertThat(event.attempts()).isZero();
      assertThat(event.availableAt()).isEqualTo(NOW.plus(Duration.ofHours(1)));
      event.claim(NOW);
    }

    apply(List.of(event), AttemptResult.noRoom(1, Duration.ZERO, Duration.ZERO));

    assertThat(event.isDead()).isTrue();
  }

  @Test
  void tenthFailureIsTheLast() {
    OutboxEvent event = claimed(1, OutboxEventType.ACKNOWLEDGEMENT);
    for (int attempt = 1; attempt < OutboxEvent.MAX_ATTEMPTS; attempt++) {
      apply(List.of(event), AttemptResult.aborted(1, "INTERNAL"));
      assertThat(event.availableAt()).isAfter(NOW);
      event.claim(NOW);
    }

    apply(List.of(event), AttemptResult.aborted(1, "INTERNAL"));

    assertThat(event.isDead()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(OutboxEventType.class)
  void refusalOfTheBrokerCostsNoAttempt(OutboxEventType type) {
    OutboxEvent event = claimed(1, type);

    apply(List.of(event), AttemptResult.returned(1));

    assertThat(event.state()).isEqualTo(OutboxEvent.State.PENDING);
    assertThat(event.attempts()).isZero();
  }

  @Test
  void refusalThatTheConsumerHasOvertakenChangesNothing() {
    OutboxEvent done = claimed(1, OutboxEventType.ACKNOWLEDGEMENT);
    OutboxEvent failed = claimed(2, OutboxEventType.ACKNOWLEDGEMENT);
    apply(List.of(done, failed), AttemptResult.done(1), AttemptResult.aborted(2, "INTERNAL"));

    apply(List.of(done, failed), AttemptResult.returned(1), AttemptResult.returned(2));

    assertThat(done.state()).isEqualTo(OutboxEvent.State.DONE);
    assertThat(failed.attempts()).isOne();
  }

  @Test
  void resultsOfFinishedAndDeletedEventsAreIgnored() {
    OutboxEvent event = claimed(1, OutboxEventType.WEBHOOK);

    ResultBatch batch =
        apply(
            List.of(event),
            AttemptResult.done(1),
            AttemptResult.failed(1, "HTTP_500", Duration.ZERO),
            AttemptResult.done(2));

    assertThat(batch.changed()).containsExactly(event);
    assertThat(event.state()).isEqualTo(OutboxEvent.State.DONE);
  }

  /** Submits may rely on the event, and the late call has not seen their envelopes. */
  @Test
  void lateResultDoesNotEndAnEventThatWaitsWithAKey() {
    OutboxEvent event = waiting(1, KEY);

    ResultBatch batch = apply(List.of(event), AttemptResult.done(1));

    assertThat(batch.changed()).isEmpty();
    assertThat(event.state()).isEqualTo(OutboxEvent.State.PENDING);
  }

  @Test
  void eventsOfOneBatchMergeOnTheirKeyAndTheEarliestTimeCounts() {
    List<OutboxEvent> events =
        LongStream.rangeClosed(1, 3).mapToObj(id -> claimed(id, OutboxEventType.WEBHOOK)).toList();

    ResultBatch batch =
        apply(
            events,
            AttemptResult.heldWithKey(1, KEY, NOW.plusSeconds(60)),
            AttemptResult.heldWithKey(2, KEY, NOW.plusSeconds(10)),
            AttemptResult.backedOff(3, KEY, "HTTP_503", Duration.ZERO));

    assertThat(events).map(OutboxEvent::coalesceKey).containsExactly(KEY, null, null);
    assertThat(events.subList(1, 3)).allMatch(event -> event.state() == OutboxEvent.State.DONE);
    assertThat(batch.broughtForward()).isEqualTo(Map.of(KEY, NOW.plusSeconds(10)));
  }

  @Test
  void eventMergesWithOneThatWaitsInTheDatabase() {
    OutboxEvent event = claimed(1, OutboxEventType.WEBHOOK);
    ResultBatch batch = new ResultBatch(List.of(event), Set.of(KEY), NOW);

    batch.apply(AttemptResult.backedOff(1, KEY, "HTTP_503", Duration.ZERO));

    assertThat(event.state()).isEqualTo(OutboxEvent.State.DONE);
    assertThat(batch.broughtForward()).isEqualTo(Map.of(KEY, NOW.plusSeconds(300)));
  }

  @Test
  void copyOfAMessageReplacesAnEventOnlyOnce() {
    OutboxIntent next = intent(OutboxEventType.WEBHOOK, "webhook:7:again");

    ResultBatch batch =
        apply(
            List.of(claimed(1, OutboxEventType.WEBHOOK)),
            AttemptResult.replaced(1, next),
            AttemptResult.replaced(1, next));

    assertThat(batch.replacements()).containsExactly(next);
  }

  @Test
  void eventOfAnotherSubjectIsNotCovered() {
    OutboxEvent event = claimed(1, OutboxEventType.WEBHOOK);

    apply(
        List.of(event),
        AttemptResult.covered(OutboxEventType.WEBHOOK, 8, 1),
        AttemptResult.covered(OutboxEventType.ACKNOWLEDGEMENT, 7, 1));
    assertThat(event.isOpen()).isTrue();

    apply(List.of(event), AttemptResult.covered(OutboxEventType.WEBHOOK, 7, 1));
    assertThat(event.isOpen()).isFalse();
  }

  private static ResultBatch apply(List<OutboxEvent> events, AttemptResult... results) {
    ResultBatch batch = new ResultBatch(events, Set.of(), NOW);
    List.of(results).forEach(batch::apply);
    return batch;
  }

  private static OutboxEvent claimed(long id, OutboxEventType type) {
    OutboxEvent event = new OutboxEvent(id, intent(type, null));
    event.claim(NOW);
    return event;
  }

  private static OutboxEvent waiting(long id, String key) {
    return new OutboxEvent(id, intent(OutboxEventType.WEBHOOK, key));
  }

  private static OutboxIntent intent(OutboxEventType type, String key) {
    return new OutboxIntent(type, "mailbox", 7, "{}", NOW, NOW, key);
  }
}
