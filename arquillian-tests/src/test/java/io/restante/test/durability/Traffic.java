package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Pace;
import io.restante.test.harness.Soak;
import io.restante.test.mailbox.RestMailbox;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Concurrent clients of one server: an administrator, and eight senders and a receiver for each of
 * three mailboxes. They remember all answers, also while the server and the database are killed.
 */
final class Traffic implements AutoCloseable {

  private static final int MAILBOXES = 3;
  private static final int SENDERS = 8;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Observations observations = new Observations();
  private final RetryingCaller caller = new RetryingCaller(observations);
  private final TestDomain domain;
  private final Map<Receiver, List<Sender>> mailboxes = new LinkedHashMap<>();
  private final RestMailbox home;
  private final ResourceCreator creator;
  private final Map<Worker, AtomicLong> progress = new HashMap<>();
  private final Clients clients = new Clients();

  private Traffic(OwnServer server) {
    domain = TestDomain.newDomain(server.admin(0));
    creator = new ResourceCreator(domain, caller);
    home = domain.mailbox(Map.of("maxPendingCount", 1_000_000));
    for (int i = 0; i < MAILBOXES; i++) {
      RestMailbox mailbox =
          domain.mailbox(Map.of("maxPendingCount", 1_000_000, "acknowledgements", "FINALIZED"));
      List<Sender> senders = new ArrayList<>();
      for (int j = 0; j < SENDERS; j++) {
        senders.add(new Sender(sender(), mailbox, home.name(), j % 2 == 0, caller));
      }
      mailboxes.put(new Receiver(mailbox.as(domain.receiver()), caller), senders);
    }
  }

  private TestPrincipal sender() {
    return domain.principal(
        domain.grant("mailbox:submit", "mailboxes/*"),
        domain.grant("mailbox:receive", "mailboxes/" + home.name()));
  }

  /** Creates mailboxes and principals, and starts all clients. */
  static Traffic on(OwnServer server) {
    Traffic traffic = new Traffic(server);
    traffic.begin(traffic.creator);
    traffic.mailboxes.forEach(
        (receiver, senders) -> {
          traffic.begin(receiver);
          senders.forEach(traffic::begin);
        });
    return traffic;
  }

  Observations observations() {
    return observations;
  }

  /** Waits until each client has completed three more steps. */
  void awaitProgress() {
    Map<Worker, Long> before = new HashMap<>();
    progress.forEach((worker, steps) -> before.put(worker, steps.get()));
    clients.await(
        () ->
            !observations.violations().isEmpty()
                || before.entrySet().stream()
                    .allMatch(then -> progress.get(then.getKey()).get() > then.getValue() + 2));
    assertNoViolation();
  }

  /** Waits until more than ten requests were refused because the database is down. */
  void awaitRefusals() {
    long before = observations.refusals();
    clients.await(
        () -> !observations.violations().isEmpty() || observations.refusals() > before + 10);
    assertNoViolation();
  }

  /** Ends all clients after their current step, and lets the receivers read to the end. */
  void finish() {
    clients.finish();
    assertNoViolation();
    for (Receiver receiver : mailboxes.keySet()) {
      do {
        receiver.step();
      } while (!receiver.isAtEnd());
    }
    assertNoViolation();
  }

  /**
   * Fails unless the database has exactly what the server answered: each envelope once and in
   * order.
   */
  void assertNothingLost(OwnServer server) throws SQLException {
    try (Connection connection = server.openDatabase()) {
      for (Map.Entry<Receiver, List<Sender>> entry : mailboxes.entrySet()) {
        StoredMailbox stored =
            StoredMailbox.read(connection, domain.domain(), entry.getKey().mailboxName());
        assertNothingLost(stored.assertSound(), entry.getKey(), entry.getValue());
      }
    }
    assertEachFinalizationIsAcknowledgedOnce();
    creator.assertEverythingIsThere();
    mailboxes
        .values()
        .forEach(all -> all.forEach(sender -> sender.assertAnswersAreReplayed(Soak.size(5, 20))));
  }

  private void assertEachFinalizationIsAcknowledgedOnce() {
    List<StoredMailbox.Identity> expected = new ArrayList<>();
    mailboxes.forEach(
        (receiver, senders) ->
            receiver
                .finalized()
                .keySet()
                .forEach(identity -> expected.add(acknowledgementOf(identity, senders))));
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () ->
                assertThat(difference(acknowledgements(), expected))
                    .as("acknowledgements that are too many (+) or missing (-)")
                    .isEmpty());
  }

  /** AssertJ compares each element with each, which takes too long after hundreds of kills. */
  private static <T> Map<T, Integer> difference(List<T> actual, List<T> expected) {
    Map<T, Integer> counts = new HashMap<>();
    actual.forEach(element -> counts.merge(element, 1, Integer::sum));
    expected.forEach(element -> counts.merge(element, -1, Integer::sum));
    counts.values().removeIf(count -> count == 0);
    return counts;
  }

  private static StoredMailbox.Identity acknowledgementOf(
      StoredMailbox.Identity envelope, List<Sender> senders) {
    Sender sender =
        senders.stream().filter(s -> s.id().equals(envelope.sender())).findFirst().orElseThrow();
    return sender.acknowledgementOf(envelope.messageId());
  }

  private List<StoredMailbox.Identity> acknowledgements() {
    return home.pullAll(100).stream()
        .map(
            envelope ->
                new StoredMailbox.Identity(
                    envelope.path("sender").asText(), envelope.path("messageId").asText()))
        .toList();
  }

  /** Stops the clients, also after a failure. */
  @Override
  public void close() {
    clients.close();
  }

  private static void assertNothingLost(
      StoredMailbox stored, Receiver receiver, List<Sender> senders) {
    Map<StoredMailbox.Identity, StoredMailbox.State> expected = new HashMap<>();
    for (Sender sender : senders) {
      assertThat(stored.idsOf(sender.id())).as("order").isEqualTo(sender.sentIds());
      sender
          .sentIds()
          .forEach(
              id ->
                  expected.put(
                      new StoredMailbox.Identity(sender.id(), id), StoredMailbox.State.PENDING));
    }
    expected.putAll(receiver.finalized());
    assertThat(stored.states()).isEqualTo(expected);
    assertThat(receiver.seen())
        .as("envelopes that one chain of cursors returned")
        .isEqualTo(stored.rows().stream().map(StoredMailbox.Row::identity).toList());
  }

  private void assertNoViolation() {
    assertThat(observations.violations()).as("%s", observations.counts()).isEmpty();
  }

  private void begin(Worker worker) {
    AtomicLong steps = new AtomicLong();
    progress.put(worker, steps);
    clients.repeat(
        () -> {
          worker.step();
          steps.incrementAndGet();
          Pace.pause();
        });
  }
}
