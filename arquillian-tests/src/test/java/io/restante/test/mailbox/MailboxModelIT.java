package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random requests get the answers of a simple model. {@code -Drestante.test.seed} repeats a run.
 */
@Tag("slow")
class MailboxModelIT {
  private static final int QUOTA = 9;
  private static final int TTL_SECONDS = 60;

  private final long seed = Long.getLong("restante.test.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final TestDomain domain = TestDomain.newDomain();
  private final RestMailbox mailbox =
      domain.mailbox(Map.of("maxPendingCount", QUOTA, "defaultTtlSeconds", TTL_SECONDS));
  private final List<TestPrincipal> senders = Stream.generate(domain::sender).limit(3).toList();

  private final List<Pending> pending = new ArrayList<>();
  private final Map<Mail, String> finalized = new HashMap<>();
  private final List<Mail> known = new ArrayList<>();
  private Instant now = TestServer.now().plusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
  private long lastSequence;
  private long expired;
  private int countShare = 3;
  private int bytesShare;
  private int refusedByShare;

  private record Mail(TestPrincipal sender, String id, int bytes) {}

  private record Pending(Mail mail, long sequence, Instant expiresAt) {}

  @AfterEach
  void releaseClock() {
    StoppedClock.release();
  }

  @Test
  void answersAndCountersAreThoseOfTheModel() {
    System.out.println("Seed of the mailbox's model: " + seed);
    StoppedClock.at(now);
    putShares();
    submit(newMail());
    for (int step = 0; step < Soak.size(600, 6_000); step++) {
      switch (random.nextInt(16)) {
        case 0, 1 -> submit(recentMail());
        case 2, 3 -> acknowledge(recentMail());
        case 4 -> discardOf(recentMail().sender());
        case 5 -> passTime();
        case 6 -> {
          countShare = random.nextBoolean() ? 0 : 1 + random.nextInt(4);
          bytesShare = random.nextBoolean() ? 0 : 100 + random.nextInt(100);
          putShares();
        }
        case 7 -> compare();
        default -> submit(newMail());
      }
    }
    putShares();
    compare();
    assertThat(refusedByShare).isPositive();
  }

  private Mail newMail() {
    Mail mail =
        new Mail(
            senders.get(random.nextInt(senders.size())), "m" + known.size(), random.nextInt(100));
    known.add(mail);
    return mail;
  }

  private Mail recentMail() {
    return known.get(known.size() - 1 - random.nextInt(Math.min(15, known.size())));
  }

  private void submit(Mail mail) {
    Reply reply = mailbox.as(mail.sender()).submit(mail.id(), new byte[mail.bytes()]);
    List<Mail> own = of(mail.sender()).stream().map(Pending::mail).toList();
    int bytes = mail.bytes() + own.stream().mapToInt(Mail::bytes).sum();
    if (own.contains(mail) || finalized.containsKey(mail)) {
      reply.expect(200);
    } else if (pending.size() == QUOTA) {
      reply.expect(429);
    } else if ((countShare > 0 && own.size() >= countShare)
        || (bytesShare > 0 && bytes > bytesShare)) {
      reply.expect(429);
      refusedByShare++;
    } else {
      reply.expect(201);
      pending.add(new Pending(mail, ++lastSequence, now.plusSeconds(TTL_SECONDS)));
    }
  }

  private void acknowledge(Mail mail) {
    String result = finalized.getOrDefault(mail, "NOT_FOUND");
    if (pending.removeIf(each -> each.mail().equals(mail))) {
      result = "COMMITTED";
      finalized.put(mail, "ALREADY_COMMITTED");
    }
    assertThat(mailbox.acknowledge(mail.sender().id(), mail.id())).containsExactly(result);
  }

  private void discardOf(TestPrincipal sender) {
    long through = Math.max(1, lastSequence - random.nextInt(4));
    long after = Math.max(0, through - 1 - random.nextInt(12));
    List<Pending> chosen =
        of(sender).stream()
            .filter(each -> each.sequence() > after && each.sequence() <= through)
            .toList();
    pending.removeAll(chosen);
    chosen.forEach(each -> finalized.put(each.mail(), "ALREADY_DISCARDED"));

    Reply reply = mailbox.discardOf(sender.id(), after, through).expect(200);

    assertThat(reply.json().path("discarded").asInt()).isEqualTo(chosen.size());
  }

  private void passTime() {
    now = now.plusSeconds(TTL_SECONDS / 3);
    StoppedClock.at(now);
    int before = pending.size();
    pending.removeIf(each -> !each.expiresAt().isAfter(now));
    expired += before - pending.size();
  }

  /** A change of the settings also removes the expired envelopes. */
  private void putShares() {
    Reply state =
        mailbox.put(
            Map.of("maxPendingCountPerSender", countShare, "maxPendingBytesPerSender", bytesShare));
    assertThat(state.expect(200).json().path("expiredCount").asLong()).isEqualTo(expired);
  }

  private void compare() {
    assertThat(mailbox.pendingIds())
        .isEqualTo(pending.stream().map(each -> each.mail().id()).toList());
    Map<String, Long> listed = new HashMap<>();
    for (JsonNode row : mailbox.senders("").expect(200).json().path("senders")) {
      listed.put(row.path("sender").asText(), row.path("pendingCount").asLong());
    }
    assertThat(listed)
        .isEqualTo(
            pending.stream()
                .collect(
                    Collectors.groupingBy(
                        each -> each.mail().sender().id(), Collectors.counting())));
    mailbox.requireConsistent();
  }

  private List<Pending> of(TestPrincipal sender) {
    return pending.stream().filter(each -> each.mail().sender().equals(sender)).toList();
  }
}
