package io.restante.delivery.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.webhook.WebhookStore.ServedMailbox;
import io.restante.engine.outbox.AttemptResult;
import io.restante.mailbox.store.WakeUpStore.MailboxSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CallRecordBufferTest {
  private final List<List<CallRecord>> transactions = new ArrayList<>();
  private final List<Runnable> tasks = new ArrayList<>();
  private final CallRecord bad = success(0);

  private final CallRecordBuffer buffer =
      new CallRecordBuffer(
          batch -> {
            if (batch.contains(bad)) {
              throw new IllegalStateException();
            }
            transactions.add(List.copyOf(batch));
          },
          tasks::add);

  @Test
  void resultsShareTheirTransactions() {
    LongStream.rangeClosed(1, 1_000).forEach(mailbox -> buffer.add(success(mailbox)));

    assertThat(tasks).hasSize(1);
    tasks.get(0).run();

    assertThat(transactions).map(List::size).containsExactly(500, 500);
  }

  @Test
  void checkOfAMailboxFollowsTheResultOfItsLastCall() {
    buffer.add(success(1));

    buffer.flushFor(2);
    assertThat(transactions).isEmpty();

    buffer.flushFor(1);
    assertThat(transactions).hasSize(1);
  }

  @Test
  void resultThatCannotBeStoredLosesNoOther() {
    List<CallRecord> results = List.of(success(1), bad, success(2));
    results.forEach(buffer::add);

    tasks.get(0).run();

    assertThat(transactions).containsExactly(List.of(results.get(0)), List.of(results.get(2)));
  }

  @Test
  void fullBufferIsStoredByItsCaller() {
    LongStream.rangeClosed(1, 5_001).forEach(mailbox -> buffer.add(success(mailbox)));

    assertThat(transactions).hasSize(10);
  }

  @Test
  void interruptedCallerLosesItsResultWithoutAnError() {
    LongStream.rangeClosed(1, 5_000).forEach(mailbox -> buffer.add(success(mailbox)));

    Thread.currentThread().interrupt();
    buffer.add(success(5_001));

    assertThat(Thread.interrupted()).isTrue();
    tasks.get(0).run();
    assertThat(transactions.stream().mapToInt(List::size).sum()).isEqualTo(5_000);
  }

  private static CallRecord success(long mailbox) {
    return new CallRecord(
        AttemptResult.done(mailbox),
        new ServedMailbox(
            new MailboxSnapshot(mailbox, null, 1, 1, 1, null, null, false, false),
            new StoredWebhook(
                WebhookScope.DOMAIN, 1, null, null, 1, 5, false, null, null, null, null, null)),
        null);
  }
}
