package io.restante.test.transfer.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Transfers while nodes and databases are killed, and while the network fails. Each message is
 * acknowledged at the source and stored once at the target, in the order of its key. With {@code
 * -Psoak}, each process is killed at each point, during 100,000 messages.
 */
@OnFaultServer
@Isolated
class TransferKillIT {
  private static final int MESSAGES = Soak.size(300, 100_000);
  private static final int ACKED = 3;
  private static final List<Fault> CUTS =
      List.of(
          Fault.cutAndDelay(Duration.ofSeconds(2)),
          Fault.CUT_AFTER_ANSWER,
          Fault.CUT_BEFORE_REQUEST);

  /** Short, because the messages of a killed node wait until their leases expire. */
  private static final int LEASE_SECONDS = 5;

  private enum Point {
    SOURCE_STORES,
    REQUEST_IS_SENT,
    TARGET_STORES,
    ANSWER_IS_SENT,
    SOURCE_ACKNOWLEDGES,
    ACKNOWLEDGED
  }

  private enum Victim {
    SOURCE_NODE,
    SOURCE_DATABASE,
    TARGET_NODE,
    TARGET_DATABASE
  }

  private record Kill(Point point, Victim victim) {}

  private final OwnServer source = FaultServer.running();
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private OwnServer target = source;
  private FaultProxy proxy;
  private Transfer ordered;
  private Transfer competing;

  @AfterEach
  void closeAll() throws Exception {
    FaultServer.running();
    for (AutoCloseable resource : opened) {
      resource.close();
    }
  }

  @Test
  void messagesReachAnotherInstallationOnceAndInOrder() throws Exception {
    forwardToAnotherInstallation();
    List<Kill> kills =
        Soak.ON
            ? Soak.kills(everyKill(List.of(Point.values()), Victim.values()))
            : List.of(
                new Kill(Point.REQUEST_IS_SENT, Victim.SOURCE_DATABASE),
                new Kill(Point.TARGET_STORES, Victim.TARGET_DATABASE),
                new Kill(Point.ANSWER_IS_SENT, Victim.SOURCE_NODE));
    int messages = MESSAGES / kills.size() / 2 + 1;

    for (int i = 0; i < kills.size(); i++) {
      transferDuring(kills.get(i), messages);

      proxy.next(Fault.REPEAT, CUTS.get(i % CUTS.size()), Fault.delay(Duration.ofMillis(200)));
      send(messages);
      requireDelivered();
      assertThat(proxy.unusedFaults()).isEmpty();
    }

    requireAllAcknowledged();
  }

  @Test
  void messagesReachAnotherDomainOnceAndInOrder() throws Exception {
    createQueues(TestDomain.newDomain(source.admin(0)));
    ordered.forwardLocally();
    competing.forwardLocally();
    List<Point> points =
        List.of(
            Point.SOURCE_STORES,
            Point.TARGET_STORES,
            Point.SOURCE_ACKNOWLEDGES,
            Point.ACKNOWLEDGED);
    List<Kill> kills =
        Soak.ON
            ? Soak.kills(everyKill(points, Victim.SOURCE_NODE, Victim.SOURCE_DATABASE))
            : List.of(new Kill(Point.SOURCE_ACKNOWLEDGES, Victim.SOURCE_DATABASE));

    for (Kill kill : kills) {
      transferDuring(kill, MESSAGES / kills.size());
    }

    requireAllAcknowledged();
  }

  @Test
  @Tag("system")
  void restoredSourceSendsAgainAndNothingIsStoredTwice(@TempDir Path directory) throws Exception {
    forwardToAnotherInstallation();
    Path dump = directory.resolve("restante.sql");
    proxy.always(Fault.delay(Duration.ofMillis(500)));
    ordered.send(1_000);
    source.database().dumpTo(dump);
    long atBackup = ordered.target().counter("storedMessages");
    competing.send(1);
    competing.requireDelivered();
    await()
        .atMost(Transfer.LIMIT)
        .until(() -> ordered.target().counter("storedMessages") > atBackup + 30);

    source.node(0).kill();
    source.database().restoreFrom(dump);
    proxy.always(Fault.NONE);
    source.node(0).start().awaitReady();
    source.admin(0).post("/admin/restored", Map.of("resume", true)).expect(200);

    ordered.send(100);
    ordered.requireDelivered();
    // The source has forgotten m0. Another message with this id must not count as its duplicate.
    competing.source().enqueue("m0").expect(201);
    await().until(() -> competing.source().state("m0").equals("DEAD_LETTERED"));
    assertThat(competing.source().inspect("m0").text()).contains("CONFLICT");
  }

  private void forwardToAnotherInstallation() throws IOException {
    target = closeLater(OwnServer.start());
    proxy = closeLater(FaultProxy.to(target.baseUri(0)));
    TestDomain domain = TestDomain.newDomain(target.admin(0));
    PeerSettings peer = closeLater(PeerSettings.of(source.settings(0), proxy.uri(), domain));
    createQueues(domain);
    ordered.forwardTo(peer);
    competing.forwardTo(peer);
  }

  private void createQueues(TestDomain to) {
    TestDomain from = TestDomain.newDomain(source.admin(0));
    ordered = closeLater(new Transfer(from, to, Transfer.STRICT, LEASE_SECONDS));
    competing = closeLater(new Transfer(from, to, Transfer.COMPETING, LEASE_SECONDS));
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    opened.push(resource);
    return resource;
  }

  private static List<Kill> everyKill(List<Point> points, Victim... victims) {
    return points.stream()
        .flatMap(point -> Stream.of(victims).map(victim -> new Kill(point, victim)))
        .toList();
  }

  private void transferDuring(Kill kill, int messages) throws SQLException {
    System.out.printf("TRANSFER %s %s%n", Instant.now(), kill);
    Gate gate = gateAt(kill.point());
    CompletableFuture<Void> producer = CompletableFuture.runAsync(() -> send(messages));
    try {
      await(kill.toString()).atMost(Transfer.LIMIT).until(gate::isReached);
      kill(kill.victim());
    } finally {
      gate.open();
    }
    for (OwnServer server : List.of(source, target)) {
      if (!server.node(0).isRunning()) {
        server.node(0).start();
      }
      server.node(0).awaitReady();
    }
    producer.join();
    requireDelivered();
  }

  private Gate gateAt(Point point) throws SQLException {
    return switch (point) {
      case SOURCE_STORES -> CommitGate.storing(source, ordered.source());
      case REQUEST_IS_SENT -> ProxyGate.beforeRequest(proxy);
      case TARGET_STORES -> CommitGate.storing(target, ordered.target());
      case ANSWER_IS_SENT -> ProxyGate.afterAnswer(proxy);
      case SOURCE_ACKNOWLEDGES -> CommitGate.acknowledging(source, ordered.source());
      case ACKNOWLEDGED -> {
        String next = "m" + ordered.sent();
        yield () -> ordered.source().inspect(next).text("state").equals("ACKED");
      }
    };
  }

  /** Kills the process. A database starts again at once. */
  private void kill(Victim victim) {
    switch (victim) {
      case SOURCE_NODE -> source.node(0).kill();
      case TARGET_NODE -> target.node(0).kill();
      case SOURCE_DATABASE -> killAndStartDatabase(source);
      case TARGET_DATABASE -> killAndStartDatabase(target);
    }
  }

  private static void killAndStartDatabase(OwnServer server) {
    server.database().kill();
    server.database().start();
  }

  /** Sends half of the messages to each source queue, at the same time. */
  private void send(int messages) {
    CompletableFuture<Void> other = CompletableFuture.runAsync(() -> competing.send(messages / 2));
    ordered.send(messages - messages / 2);
    other.join();
  }

  private void requireDelivered() {
    competing.requireDelivered();
    ordered.requireDelivered();
  }

  private void requireAllAcknowledged() throws SQLException {
    assertThat(ordered.sent() + competing.sent()).isGreaterThanOrEqualTo(MESSAGES);
    for (Transfer transfer : List.of(ordered, competing)) {
      requireAcknowledged(source, transfer.source(), transfer.sent());
      requireAcknowledged(target, transfer.target(), transfer.sent());
    }
  }

  private static void requireAcknowledged(OwnServer server, RestQueue queue, int messages)
      throws SQLException {
    assertThat(queue.counter("storedMessages")).isZero();
    try (Connection database = server.openDatabase()) {
      QueueBooks books = new QueueBooks(database, queue);
      books.requireRight();
      assertThat(books.count(ACKED)).isEqualTo(messages);
    }
  }
}
