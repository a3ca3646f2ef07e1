package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Together;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Concurrent requests that finalize the same envelopes. Exactly one of them succeeds for each
 * envelope.
 */
@ExtendWith(OwnResources.class)
record FinalizeRaceIT(RestMailbox mailbox, TestPrincipal sender) {

  private static final int THREADS = 32;
  private static final int ROUNDS = 20;

  @Test
  @Tag("slow")
  void onlyOneOfConcurrentAcknowledgementsAndDiscardsSucceeds() {
    for (int round = 0; round < ROUNDS; round++) {
      String id = "m" + round;
      mailbox.as(sender).submit(id).expect(201);

      List<String> results = race(id, round % 2);

      List<String> decided =
          results.stream().filter(r -> r.equals("COMMITTED") || r.equals("DISCARDED")).toList();
      assertThat(decided).as("round %s: %s", round, results).hasSize(1);
      List<String> others = new ArrayList<>(results);
      others.remove(decided.get(0));
      assertThat(others).hasSize(THREADS - 1).containsOnly("ALREADY_" + decided.get(0));
      assertThat(mailbox.acknowledge(sender.id(), id)).containsExactly("ALREADY_" + decided.get(0));
    }
    MailboxRows rows = MailboxRows.of(mailbox).requireTrueCounters();
    assertThat(rows.tombstones()).isEqualTo(ROUNDS);
    assertThat(rows.envelopes()).isZero();
  }

  @Test
  @Tag("slow")
  void everyEnvelopeIsInExactlyOneOfSixteenConcurrentDrains() {
    List<String> ids = IntStream.range(0, 200).mapToObj(i -> "m" + i).toList();
    mailbox.as(sender).submitAll(ids);

    List<List<String>> drains = Together.call(16, i -> drainToTheEnd(1 + i));

    assertThat(drains.stream().flatMap(List::stream).toList())
        .containsExactlyInAnyOrderElementsOf(ids);
    assertThat(drains)
        .allSatisfy(drained -> assertThat(drained).isSortedAccordingTo(this::bySequence));
    MailboxRows rows = MailboxRows.of(mailbox).requireTrueCounters();
    assertThat(rows.envelopes()).isZero();
    assertThat(rows.tombstones()).isEqualTo(200);
  }

  @Test
  void concurrentDrainsAndAcknowledgementsFinalizeEachEnvelopeOnce() {
    List<String> ids = IntStream.range(0, 60).mapToObj(i -> "m" + i).toList();
    mailbox.as(sender).submitAll(ids);

    List<List<String>> taken =
        Together.call(
            8, i -> i % 2 == 0 ? drainToTheEnd(3) : acknowledged(ids.subList(i * 5, i * 5 + 20)));

    assertThat(taken.stream().flatMap(List::stream).toList())
        .containsExactlyInAnyOrderElementsOf(ids);
  }

  /**
   * Acknowledges and discards the envelope from alternate threads. If the parity is 0, the first
   * thread acknowledges it.
   */
  private List<String> race(String id, int parity) {
    return Together.call(
        THREADS,
        i ->
            i % 2 == parity
                ? mailbox.acknowledge(sender.id(), id).get(0)
                : mailbox.discard(sender.id(), id, "OTHER").expect(200).text("status"));
  }

  private List<String> drainToTheEnd(int limit) {
    List<String> all = new ArrayList<>();
    List<String> some = RestMailbox.ids(mailbox.drain(limit));
    while (!some.isEmpty()) {
      all.addAll(some);
      some = RestMailbox.ids(mailbox.drain(limit));
    }
    return all;
  }

  /** Acknowledges envelopes, and returns those that were still pending. */
  private List<String> acknowledged(List<String> ids) {
    List<String> results = mailbox.acknowledge(sender.id(), ids.toArray(String[]::new));
    return IntStream.range(0, ids.size())
        .filter(i -> results.get(i).equals("COMMITTED"))
        .mapToObj(ids::get)
        .toList();
  }

  private int bySequence(String one, String other) {
    return Integer.compare(
        Integer.parseInt(one.substring(1)), Integer.parseInt(other.substring(1)));
  }
}
