package io.restante.mailbox.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.restante.engine.idempotency.AnswerOwner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ErasureRunnerTest {
  private final List<PendingErasure> unfinished = new ArrayList<>();
  private final List<String> calls = new ArrayList<>();
  private final Set<String> withMail = new HashSet<>();
  private final ErasureRunner runner = new ErasureRunner(new RecordedSteps(), () -> this.now);
  private long now;
  private int scanBatches = 1;
  private int transactions;
  private boolean isDown;

  @Test
  void waitsForTheCachesBeforeAndAfterTheMailbox() {
    begin("a");
    Duration almost = ErasureRunner.EVICTION_DELAY.minusNanos(1);

    assertThat(runAfter(almost)).isEmpty();
    assertThat(runAfter(Duration.ofNanos(1))).containsExactly("mailbox a");
    assertThat(runAfter(almost)).isEmpty();
    assertThat(runAfter(Duration.ofNanos(1)))
        .containsExactly("answers [a] 0", "events", "principal a");
    assertThat(run()).isEmpty();
  }

  @Test
  void erasuresShareAScanAndALaterOneGetsAWholeScan() {
    scanBatches = 2;
    begin("a", "b");
    run();
    begin("c");

    assertThat(run()).containsExactly("mailbox c", "answers [a, b] 0");
    assertThat(run()).containsExactly("answers [a, b] 1", "events", "principal a", "principal b");
    assertThat(run()).containsExactly("answers [c] 0");
  }

  @Test
  void fullOrLockedMailboxStopsNoOtherErasure() {
    begin("locked", "full", "a");

    assertThat(run()).containsExactly("mailbox locked");
    assertThat(run()).as("the wait begins again").isEmpty();
    assertThat(run()).containsExactly("mailbox locked", "mailbox full");
    assertThat(run()).containsExactly("mailbox a", "mailbox full");
    assertThat(run()).contains("principal a").doesNotContain("principal full", "principal locked");
  }

  @Test
  void fullMailboxLeavesTheSharedTransaction() {
    begin("full", "a", "b");

    assertThat(run()).containsExactly("mailbox full");
    assertThat(run()).containsExactly("mailbox a", "mailbox b", "mailbox full");
    assertThat(transactions).isEqualTo(3);
  }

  @Test
  void backlogSharesTransactionsAndUsesTheWholeRun() {
    scanBatches = 3;
    begin(IntStream.range(0, 1_000).mapToObj(i -> "d" + i).toArray(String[]::new));
    run();
    run();

    assertThat(unfinished).isEmpty();
    assertThat(transactions).isEqualTo(2 * 1_000 / ErasureRunner.MAX_SHARED);
  }

  @Test
  void tenThousandErasuresShareTheWaitsAndTheScan() {
    begin(IntStream.range(0, 10_000).mapToObj(i -> "d" + i).toArray(String[]::new));
    run();

    assertThat(run()).filteredOn(call -> call.startsWith("answers")).hasSize(1);
    assertThat(calls).filteredOn("events"::equals).hasSize(2);
    assertThat(unfinished).isEmpty();
  }

  @Test
  void scanEndsWhenAnotherNodeHasFinishedItsErasures() {
    scanBatches = 3;
    begin("a");
    run();
    assertThat(run()).containsExactly("answers [a] 0");
    unfinished.clear();

    assertThat(run()).isEmpty();
  }

  @Test
  void nameStaysReservedWhileThereIsMail() {
    begin("a");
    run();
    withMail.add("a");

    assertThat(run()).containsExactly("answers [a] 0", "events");
    assertThat(run()).containsExactly("mailbox a");
    withMail.clear();
    assertThat(run()).containsExactly("mailbox a");
    assertThat(run()).endsWith("principal a");
  }

  @Test
  void beginsAgainAfterAFailureOfTheDatabase() {
    scanBatches = 2;
    begin("a");
    run();
    run();
    isDown = true;
    assertThatIllegalStateException().isThrownBy(this::run);
    isDown = false;

    assertThat(run()).isEmpty();
    assertThat(run()).containsExactly("mailbox a");
    assertThat(run()).containsExactly("answers [a] 0");
  }

  private void begin(String... names) {
    Stream.of(names).forEach(name -> unfinished.add(new PendingErasure(1, name, name, null, null)));
    runner.run(() -> true);
  }

  private List<String> run() {
    return runAfter(ErasureRunner.EVICTION_DELAY);
  }

  private List<String> runAfter(Duration time) {
    now += time.toNanos();
    calls.clear();
    runner.run(() -> true);
    return calls;
  }

  /** Each batch that leaves work takes a second. */
  private final class RecordedSteps extends ErasureSteps {
    @Override
    public List<PendingErasure> oldest(int limit) {
      if (isDown) {
        throw new IllegalStateException("down");
      }
      return unfinished.stream().limit(limit).toList();
    }

    @Override
    public Map<PendingErasure, Boolean> eraseMailboxes(List<PendingErasure> erasures) {
      return untilFirstFullBatch(erasures, this::eraseMailbox);
    }

    @Override
    public Map<PendingErasure, Boolean> erasePrincipals(List<PendingErasure> erasures) {
      return untilFirstFullBatch(erasures, this::erasePrincipal);
    }

    private boolean eraseMailbox(PendingErasure erasure) {
      calls.add("mailbox " + erasure.name());
      if (erasure.name().equals("locked")) {
        throw new IllegalStateException("locked");
      }
      return ends(!erasure.name().equals("full"));
    }

    @Override
    public Optional<byte[]> eraseAnswers(
        Map<AnswerOwner, List<PendingErasure>> byOwner, byte[] after) {
      Set<String> names = new TreeSet<>();
      byOwner.values().forEach(erasures -> erasures.forEach(each -> names.add(each.name())));
      calls.add("answers " + names + " " + after.length);
      int done = after.length + 1;
      return ends(done == scanBatches) ? Optional.empty() : Optional.of(new byte[done]);
    }

    @Override
    public boolean eraseDeadEvents(List<PendingErasure> erasures) {
      return calls.add("events");
    }

    @Override
    public Set<PendingErasure> withMail(List<PendingErasure> erasures) {
      return erasures.stream()
          .filter(erasure -> withMail.contains(erasure.name()))
          .collect(Collectors.toSet());
    }

    private boolean erasePrincipal(PendingErasure erasure) {
      calls.add("principal " + erasure.name());
      return unfinished.remove(erasure);
    }

    private Map<PendingErasure, Boolean> untilFirstFullBatch(
        List<PendingErasure> erasures, Predicate<PendingErasure> batch) {
      transactions++;
      Map<PendingErasure, Boolean> results = new LinkedHashMap<>();
      for (int i = 0; i < erasures.size() && !results.containsValue(false); i++) {
        results.put(erasures.get(i), batch.test(erasures.get(i)));
      }
      return results;
    }

    private boolean ends(boolean isLast) {
      now += isLast ? 0 : Duration.ofSeconds(1).toNanos();
      return isLast;
    }
  }
}
