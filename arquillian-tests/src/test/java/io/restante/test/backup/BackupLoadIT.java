package io.restante.test.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The throughput, and the time of a receive, with and without a snapshot of the database. This long
 * form of {@link BackupIT} runs only with {@code -Psoak}, on a machine that does nothing else. It
 * holds the snapshot for {@code restante.test.backup.seconds}, by default ten minutes.
 */
@Tag("soak")
@Isolated("Compares throughputs, so other tests must not take the processor")
class BackupLoadIT {

  private static final int HELD =
      Integer.getInteger("restante.test.backup.seconds", Soak.repeats(60, 600));
  private static final int ROUNDS = 10;
  private static final Duration ROUND = Duration.ofSeconds(HELD / ROUNDS);
  private static final int COMPARED = 3;
  private static final double LEAST = 0.8;

  private static final int CLIENTS = 4;
  private static final int BATCH = 20;

  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = RestQueue.in(domain, Map.of("maxInFlightMessages", 10_000));
  private final List<RestMailbox> mailboxes =
      Stream.generate(domain::mailbox).limit(CLIENTS).toList();

  /** The time of each receive of the present round, in microseconds. */
  private final Queue<Long> receives = new ConcurrentLinkedQueue<>();

  /** The results of a round. */
  private record Round(long perSecond, long p50, long p99) {
    @Override
    public String toString() {
      return "%d/s (receive p50 %d µs, p99 %d µs)".formatted(perSecond, p50, p99);
    }
  }

  @Test
  void throughputStaysWhileASnapshotIsHeld() throws SQLException {
    rounds(1);
    List<Round> before = rounds(COMPARED);
    List<Round> with;
    try (HeldSnapshot backup = new HeldSnapshot(TestServer.openDatabase())) {
      with = rounds(ROUNDS);
      backup.requireHeld();
    }
    // Leaves out the first round, in which the database removes the index entries that it kept.
    List<Round> after = rounds(COMPARED + 1).subList(1, COMPARED + 1);

    System.out.printf(
        "BACKUP messages before %s, with a snapshot %s, after %s%n", before, with, after);
    assertThat((double) median(with.subList(ROUNDS - COMPARED, ROUNDS)))
        // The tables grow all the time. So this compares with the mean of before and after.
        .isGreaterThanOrEqualTo(LEAST * (median(before) + median(after)) / 2);
  }

  private List<Round> rounds(int rounds) {
    List<Round> results = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      receives.clear();
      long done = Together.call(CLIENTS, this::work).stream().mapToLong(count -> count).sum();
      List<Long> times = receives.stream().sorted().toList();
      results.add(
          new Round(
              done / ROUND.toSeconds(),
              times.get(times.size() / 2),
              times.get(times.size() * 99 / 100)));
    }
    return results;
  }

  /**
   * Handles messages of the queue and envelopes of a mailbox in turn, until the round ends. Returns
   * how many.
   */
  private long work(int client) {
    long end = System.nanoTime() + ROUND.toNanos();
    long done = 0;
    while (System.nanoTime() - end < 0) {
      List<String> ids = Stream.generate(() -> TestDomain.unique("m")).limit(BATCH).toList();
      done += handleMessages(ids) + handleEnvelopes(mailboxes.get(client), ids);
    }
    return done;
  }

  private int handleMessages(List<String> ids) {
    queue.enqueueAll(ids);
    long begin = System.nanoTime();
    Reply received = queue.receive(Map.of("maxMessages", BATCH));
    receives.add((System.nanoTime() - begin) / 1_000);
    Given[] deliveries = RestQueue.deliveries(received).toArray(Given[]::new);
    queue.settle("ack", deliveries).expect(200);
    return deliveries.length;
  }

  private int handleEnvelopes(RestMailbox mailbox, List<String> ids) {
    List<Map<String, Object>> items =
        ids.stream()
            .map(id -> RestMailbox.envelope(id, new byte[1_000], Map.of("mailbox", mailbox.name())))
            .toList();
    domain
        .admin()
        .post("/domains/" + domain.domain() + "/envelopes", Map.of("items", items))
        .expect(200);
    List<Map<String, String>> identities = new ArrayList<>();
    mailbox
        .pull("limit=" + BATCH)
        .expect(200)
        .json()
        .path("envelopes")
        .forEach(
            envelope ->
                identities.add(
                    RestMailbox.identity(
                        envelope.path("sender").asText(), envelope.path("messageId").asText())));
    mailbox.acknowledge(identities).expect(200);
    return identities.size();
  }

  private static long median(List<Round> rounds) {
    return rounds.stream()
        .map(Round::perSecond)
        .sorted()
        .skip(rounds.size() / 2)
        .findFirst()
        .orElseThrow();
  }
}
