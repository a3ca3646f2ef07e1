package io.restante.delivery.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WebhookLanesTest {

  private final Queue<Runnable> threads = new ArrayDeque<>();
  private final List<String> sent = new ArrayList<>();
  private final List<String> covered = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();
  private final Set<Long> silent = new HashSet<>();
  private final AtomicInteger running = new AtomicInteger();
  private final Map<Long, Long> returns = new HashMap<>();
  private long nanos;
  private Runnable whileSending = () -> {};

  private final WebhookLanes lanes =
      new WebhookLanes(
          threads::add,
          new WebhookLanes.Sender() {
            @Override
            public WebhookLanes.Result send(long mailboxId, long eventId) {
              running.incrementAndGet();
              sent.add(mailboxId + " " + eventId);
              whileSending.run();
              running.decrementAndGet();
              return silent.contains(mailboxId)
                  ? WebhookLanes.Result.NO_ANSWER
                  : WebhookLanes.Result.SUCCESS;
            }

            @Override
            public void covered(long mailboxId, long eventId) {
              covered.add(mailboxId + " " + eventId);
            }

            @Override
            public void postpone(long mailboxId, long eventId, String code, Duration delay) {
              returns.put(eventId, nanos + delay.toNanos());
              refused.add(mailboxId + " " + eventId + " " + code);
            }
          },
          () -> nanos);

  @Test
  void waitingCallCoversLaterEventsOfItsMailbox() {
    add("host", 1, 10);
    add("host", 2, 20);
    add("host", 1, 11);
    add("host", 1, 10);

    runAll();

    assertThat(sent).containsExactly("1 10", "2 20");
    assertThat(covered).containsExactly("1 11");
    assertThat(lanes.waiting()).isZero();
  }

  /** The receiver may have read the mailbox before the new event was committed. */
  @Test
  void eventDuringACallCausesAnotherCall() {
    whileSending =
        () -> {
          if (sent.size() == 1) {
            add("host", 1, 11);
          }
        };
    add("host", 1, 10);

    runAll();

    assertThat(sent).containsExactly("1 10", "1 11");
  }

  @Test
  void hostGetsAFewCallsAtTheSameTime() {
    for (long mailbox = 1; mailbox <= 20; mailbox++) {
      add("slow", mailbox, mailbox);
    }
    add("other", 100, 100);

    assertThat(threads).hasSize(WebhookLanes.HOST_CONCURRENCY + 1);
    runAll();
    assertThat(sent).hasSize(21);
  }

  @Test
  void gatewayGetsItsConfiguredCallsAndLeavesThreadsForOthers() {
    lanes.setCallsPerHost(100);
    LongStream.range(0, 500).forEach(mailbox -> add("gateway", mailbox, mailbox));
    assertThat(threads).hasSize(100);

    LongStream.range(500, 504).forEach(mailbox -> add("other", mailbox, mailbox));

    assertThat(threads).hasSize(104).hasSizeLessThan(WebhookLanes.threadsFor(100));
    runAll();
    assertThat(sent).hasSize(504);
  }

  @Test
  void silentHostGetsNoCallsForAWhileAndOthersDo() {
    for (long mailbox = 1; mailbox <= 10; mailbox++) {
      silent.add(mailbox);
      add("silent", mailbox, mailbox);
    }
    add("other", 100, 100);

    runAll();

    assertThat(sent).hasSize(CircuitBreaker.MAX_CONSECUTIVE_FAILURES + 1).contains("100 100");
    assertThat(refused).hasSize(7).allMatch(r -> r.endsWith(WebhookLanes.RESTS));
    add("silent", 1, 11);
    assertThat(refused).hasSize(8);
    assertThat(threads).isEmpty();
  }

  @Test
  void hostGetsOneCallAtATimeAfterThePauseUntilItAnswers() {
    silent.addAll(List.of(1L, 2L, 3L));
    List.of(1L, 2L, 3L).forEach(mailbox -> add("host", mailbox, mailbox));
    runAll();
    nanos += CircuitBreaker.PAUSE.toNanos();
    sent.clear();
    refused.clear();

    List.of(4L, 5L, 6L, 7L, 8L).forEach(mailbox -> add("host", mailbox, mailbox));
    assertThat(threads).hasSize(1);
    runAll();
    assertThat(sent).hasSize(5);
    assertThat(refused).isEmpty();

    List.of(4L, 5L, 6L, 7L, 8L).forEach(mailbox -> add("host", mailbox, mailbox));
    assertThat(threads).hasSize(WebhookLanes.HOST_CONCURRENCY);
    runAll();
  }

  @Test
  void hostThatStaysSilentPausesAgainAfterOneCall() {
    silent.addAll(List.of(1L, 2L, 3L, 4L));
    List.of(1L, 2L, 3L).forEach(mailbox -> add("host", mailbox, mailbox));
    runAll();
    nanos += CircuitBreaker.PAUSE.toNanos();
    sent.clear();

    List.of(4L, 5L).forEach(mailbox -> add("host", mailbox, mailbox));
    runAll();

    assertThat(sent).containsExactly("4 4");
    assertThat(refused).containsExactly("5 5 " + WebhookLanes.RESTS);
  }

  @Test
  void backlogOfASlowHostReturnsAtItsRate() {
    whileSending = () -> nanos += Duration.ofSeconds(2).toNanos();
    LongStream.rangeClosed(1, 2_500).forEach(mailbox -> add("slow", mailbox, mailbox));
    threads.remove().run();
    assertThat(lanes.waiting()).as("after one slow call").isEqualTo(199);
    LongStream.range(0, 4).forEach(call -> threads.remove().run());

    assertThat(lanes.waiting()).as("the calls of ten seconds").isEqualTo(20);
    assertThat(refused).hasSize(2_475).allMatch(r -> r.endsWith(WebhookLanes.BUSY));

    for (int round = 0; round < 5_000 && sent.size() < 2_500; round++) {
      runAll();
      nanos += Duration.ofSeconds(1).toNanos();
      List<Long> due = returns.keySet().stream().filter(id -> returns.get(id) <= nanos).toList();
      due.forEach(returns::remove);
      due.forEach(id -> add("slow", id, id));
    }
    assertThat(sent).hasSize(2_500).doesNotHaveDuplicates();
    assertThat(refused.size() / Duration.ofNanos(nanos).toSeconds()).as("a second").isLessThan(50);
  }

  @Test
  void manySlowHostsLeaveRoomAndAThreadForAnother() {
    LongStream.range(0, 20_000).forEach(id -> add("slow" + id / 1_000, id, id));
    add("other", -1, -1);

    assertThat(lanes.waiting()).isLessThan(WebhookLanes.SHARED_CALLS + 100);
    int started = threads.size();
    assertThat(started).isLessThan(2 * WebhookLanes.SHARED_THREADS);
    runAll();
    assertThat(sent.subList(0, started)).contains("-1 -1");
  }

  @Test
  void latestPostponedEventCoversTheOthersAndKeepsTheirTime() {
    silent.addAll(List.of(1L, 2L, 3L));
    List.of(1L, 2L, 3L).forEach(mailbox -> add("host", mailbox, mailbox));
    runAll();

    List.of(41L, 42L, 42L, 40L).forEach(event -> add("host", 4, event));

    assertThat(covered).containsExactly("4 41", "4 40");
    assertThat(returns.get(42L))
        .isEqualTo(returns.get(41L))
        .isGreaterThan(CircuitBreaker.PAUSE.toNanos());
  }

  private void runAll() {
    for (Runnable task = threads.poll(); task != null; task = threads.poll()) {
      task.run();
    }
    assertThat(running).hasValue(0);
  }

  private void add(String host, long mailboxId, long eventId) {
    lanes.add(host, new WaitingCall(mailboxId, eventId, false));
  }
}
