package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MailboxDeletionIT {

  private final TestDomain domain = TestDomain.newDomain();

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  @Test
  void mailboxCanBeDeletedOnlyWhenItIsEmpty() {
    TestPrincipal sender = domain.sender();
    RestMailbox mailbox = domain.mailbox();
    mailbox.as(sender).submit("m1").expect(201);

    assertThat(mailbox.delete(false).expect(409).code()).isEqualTo("CONFLICT");
    assertThat(mailbox.pendingIds()).containsExactly("m1");

    mailbox.acknowledge(sender.id(), "m1");
    mailbox.delete(false).expect(204);
    mailbox.get().expect(404);
    mailbox.as(sender).submit("m2").expect(404);
    mailbox.pull("").expect(404);
    mailbox.delete(false).expect(404);
  }

  @Test
  void mailboxWithOnlyExpiredEnvelopesCanBeDeleted() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit("m1", new byte[1], Map.of("ttlSeconds", 60)).expect(201);
    TestServer.advanceClock(Duration.ofSeconds(61));

    mailbox.delete(false).expect(204);
  }

  @Test
  void forcedDeletionNeedsTheAdminCapabilityAndIsAudited() {
    RestMailbox mailbox = domain.mailbox();
    TestPrincipal manager = domain.principal(domain.grant("mailbox:manage", "mailboxes/*"));
    TestPrincipal admin = domain.principal(domain.grant("admin", "*"));
    mailbox.submitAll(List.of("m1", "m2"));

    assertThat(mailbox.as(manager).delete(true).expect(403).code()).isEqualTo("FORBIDDEN");
    assertThat(mailbox.pendingIds()).containsExactly("m1", "m2");
    mailbox.as(admin).delete(true).expect(204);

    mailbox.get().expect(404);
    assertThat(
            Rows.texts(
                "SELECT principal FROM audit_record WHERE domain = ? AND resource = ?"
                    + " AND action = 'mailbox.delete.force'",
                domain.domain(),
                "mailboxes/" + mailbox.name()))
        .containsExactly(admin.id());
  }

  @Test
  void newMailboxWithTheNameOfADeletedOneIsEmpty() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submitAll(List.of("m1", "m2"));
    mailbox.drain(1).expect(200);
    mailbox.delete(true).expect(204);

    mailbox.put(Map.of()).expect(201);

    assertThat(mailbox.pendingIds()).isEmpty();
    mailbox.submit("m1", new byte[] {9}).expect(201);
    assertThat(mailbox.pendingIds()).containsExactly("m1");
  }

  @Test
  void readerWithAPositionOfADeletedMailboxSkipsNothing() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submitAll(List.of("m1", "m2", "m3"));
    mailbox.delete(true).expect(204);
    mailbox.put(Map.of()).expect(201);
    mailbox.delete(false).expect(204);

    RestDevice.named(domain, mailbox.name()).enrol();
    mailbox.submitAll(List.of("n1", "n2", "n3", "n4"));

    assertThat(RestMailbox.ids(mailbox.pull("after=3"))).containsExactly("n1", "n2", "n3", "n4");
    mailbox.requireConsistent();
  }

  @Test
  void creationThatWaitsForADeletionContinuesItsSequences() {
    RestMailbox mailbox = domain.mailbox();
    for (int round = 1; round <= 10; round++) {
      mailbox.submit("m" + round).expect(201);

      Together.call(2, i -> i == 0 ? mailbox.delete(true) : mailbox.put(Map.of()));

      mailbox.put(Map.of());
      assertThat(mailbox.pull("after=" + round).json().has("beyondEnd")).isFalse();
    }
  }

  @Test
  @Tag("slow")
  void erasureForgetsTheSequencesOfTheName() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit("m1").expect(201);
    mailbox.delete(true).expect(204);
    RestDevice device = RestDevice.named(domain, mailbox.name());
    device.enrol();

    domain.admin().delete(device.path());
    await().atMost(Duration.ofMinutes(1)).until(() -> device.get().status() == 404);

    mailbox.put(Map.of()).expect(201);
    mailbox.submit("m2").expect(201);
    assertThat(mailbox.pull("").json().at("/envelopes/0/sequence").asLong()).isOne();
  }

  @Test
  void submitDuringADeletionIsStoredOrReturnsNotFound() {
    RestMailbox mailbox = domain.mailbox();
    List<Callable<Set<Integer>>> works = new ArrayList<>();
    for (int thread = 0; thread < 8; thread++) {
      String prefix = "m" + thread + "-";
      works.add(
          () -> {
            Set<Integer> statuses = new HashSet<>();
            for (int i = 0; i < 30; i++) {
              statuses.add(mailbox.submit(prefix + i).status());
            }
            return statuses;
          });
    }
    works.add(
        () -> {
          Set<Integer> statuses = new HashSet<>();
          for (int i = 0; i < 10; i++) {
            statuses.add(mailbox.delete(true).status());
            statuses.add(mailbox.put(Map.of()).status());
          }
          return statuses;
        });

    List<Set<Integer>> statuses = Together.call(works);

    assertThat(statuses.subList(0, 8)).allSatisfy(some -> assertThat(some).isSubsetOf(201, 404));
    assertThat(statuses.get(8)).isSubsetOf(201, 204);
    MailboxRows rows = MailboxRows.of(mailbox).requireTrueCounters();
    long retired =
        Rows.count("SELECT retired_sequence FROM mailbox WHERE name = ?", mailbox.name());
    assertThat(rows.envelopes()).isEqualTo(rows.nextSequence() - 1 - retired);
  }
}
