package io.restante.test.client.outbox;

import static io.restante.client.outbox.OutboxState.PENDING;
import static io.restante.client.outbox.OutboxState.REJECTED;
import static io.restante.client.outbox.OutboxState.SENT;
import static io.restante.test.client.outbox.Outboxes.awaitCount;
import static io.restante.test.client.outbox.Outboxes.awaitTransfers;
import static io.restante.test.client.outbox.Outboxes.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.client.RestanteClient;
import io.restante.client.database.DatabaseException;
import io.restante.client.error.RestanteClientException;
import io.restante.client.monitor.ClientListener;
import io.restante.client.outbox.OnRejected;
import io.restante.client.outbox.Outbox;
import io.restante.client.outbox.OutboxItem;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.ReportedJobs;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.proxy.DeadEndpoint;
import io.restante.test.proxy.Fault;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The behavior of an outbox on every database. */
abstract class OutboxContract extends UpgradeContract {
  @Test
  void sendsOnlyCommittedItems() throws SQLException {
    Outbox outbox = outbox().start();
    try (Connection connection = database.begin()) {
      outbox.send(connection, message("rolled-back"));
      connection.rollback();
      outbox.send(connection, message("committed"));
      connection.commit();
    }
    awaitTransfers(outbox);
    assertThat(queue.drain()).containsExactly("committed");
  }

  @Test
  void keepsTheContentOfItemsAndSendsARepeatedEnvelopeOnce() throws SQLException {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestMailbox mailbox = domain.mailbox();
    Outbox outbox = outbox().start();
    outbox.send(
        OutgoingEvent.of(
            new TopicAddress(topic.domain(), topic.name()), "e", "placed", null, "\"ü📦\\u0000\""));
    outbox.send(
        OutgoingMessage.ofText(
            new QueueAddress(queue.domain(), queue.name()), "m", "text/xml", "<a/>"));
    try (Connection connection = database.begin()) {
      for (String id : List.of("a", "a", "b")) {
        outbox.send(connection, envelope(mailbox, id));
      }
      connection.commit();
    }
    awaitTransfers(outbox);
    assertThat(topic.readAll(1).get(0).get("payload").asText()).isEqualTo("ü📦\0");
    assertThat(queue.payload("m").text("contentType")).isEqualTo("text/xml");
    assertThat(mailbox.pendingIds()).containsExactly("a", "b");
    assertThat(database.column("SELECT id FROM restante_outbox")).isEmpty();
  }

  @Test
  void keepsTheOrderIfRequestsFail() throws SQLException {
    proxy.next(
        Fault.CUT_BEFORE_REQUEST,
        Fault.CUT_AFTER_ANSWER,
        Fault.REPEAT,
        Fault.answer(502, ""),
        Fault.answer(403, "{\"code\":\"FORBIDDEN\",\"retryable\":false}"));
    List<String> ids = IntStream.range(0, 120).mapToObj(i -> "m" + i).toList();
    Outbox outbox = outbox().start();
    commit(outbox, ids.stream().map(this::message).toArray(OutgoingMessage[]::new));
    awaitTransfers(outbox);
    assertThat(proxy.unusedFaults()).isEmpty();
    assertThat(queue.drain()).isEqualTo(ids);
  }

  @Test
  void anItemWithoutRoomDelaysOnlyItsOwnTarget() throws SQLException {
    RestQueue small =
        RestQueue.in(domain, Map.of("maxStoredBytes", 1000, "payloadLimitBytes", 1000));
    Outbox outbox = outbox().retryDelay(FOREVER, FOREVER).start();
    commit(outbox, message(small, "a", 600), message(small, "b", 600), message(small, "fits", 1));
    OutboxItem waiting = awaitFailure(outbox, PENDING, "RESOURCE_EXHAUSTED");
    assertThat(small.drain()).containsExactly("a");

    outbox.send(message("other"));
    awaitCount(outbox, PENDING, 2);
    assertThat(queue.drain()).containsExactly("other");
    assertThat(outbox.delete(waiting.id())).isFalse();
    assertThat(outbox.retry(waiting.id())).isFalse();

    // The clock of the database is set back by a day.
    database.execute("UPDATE restante_outbox SET next_attempt = next_attempt + 86400000");
    awaitTransfers(outbox);
    assertThat(small.drain()).containsExactly("b", "fits");
  }

  @Test
  void continuesAfterRejectedItemsAndListsThem() throws SQLException {
    List<Long> reported = new CopyOnWriteArrayList<>();
    client
        .listener()
        .add(
            new ClientListener() {
              @Override
              public void itemRejected(String resource, long id, RestanteClientException failure) {
                reported.add(id);
              }
            });
    Outbox outbox = outbox().start();
    commit(
        outbox,
        message("a"),
        message(queue, "a", 2),
        message(queue, "large", 300_000),
        message("b"));
    awaitTransfers(outbox);
    assertThat(queue.drain()).containsExactly("a", "b");

    String target = queue.domain() + "/queues/" + queue.name();
    assertThat(outbox.list(REJECTED, 0, 1))
        .containsExactly(new OutboxItem(reported.get(0), target, "a", "CONFLICT", 1));
    assertThat(outbox.list(REJECTED, reported.get(0), 10))
        .extracting(OutboxItem::itemId)
        .containsExactly("large");
    assertThat(outbox.delete(reported.get(0))).isTrue();
    assertThat(outbox.count(REJECTED)).isOne();
  }

  @Test
  void aRejectedItemCanBlockItsTargetUntilItIsRetried() throws SQLException {
    RestQueue late = RestQueue.named(domain, "late");
    Outbox outbox = outbox().onRejected(OnRejected.BLOCK).start();
    commit(outbox, message(late, "a", 1), message(late, "b", 1));
    OutboxItem rejected = awaitFailure(outbox, REJECTED, "NOT_FOUND");
    late.put(Map.of()).expect(201);
    outbox.send(message("other"));
    eventually().until(() -> queue.inspect("other").status() == 200);

    assertThat(outbox.retry(rejected.id())).isTrue();
    awaitTransfers(outbox);
    assertThat(late.drain()).containsExactly("a", "b");
  }

  @Test
  void anEnvelopeIsSentUntilItsOwnAcknowledgementArrives() throws SQLException {
    RestMailbox own = domain.mailbox();
    RestMailbox bob = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
    RestMailbox eve = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
    Outbox outbox = outbox().start();
    outbox.send(envelope(bob, "same").acknowledgedTo(own.name()));
    outbox.send(envelope(eve, "same").acknowledgedTo(own.name()));
    awaitCount(outbox, SENT, 2);

    CountDownLatch handled = new CountDownLatch(1);
    client.worker(address(own)).handler(ack -> handled.countDown()).start();
    bob.drain(1).expect(200);
    eventually().until(() -> handled.getCount() == 0);
    assertThat(outbox.list(SENT, 0, 10))
        .extracting(OutboxItem::target)
        .containsExactly(eve.domain() + "/mailboxes/" + eve.name());
  }

  @Test
  void aRepeatedEnvelopeThatWasReplacedEndsAndReplacesNothing() throws SQLException {
    ReportedJobs jobs = ReportedJobs.in(domain);
    Outbox outbox = outbox().start();
    for (String id : List.of("old", "new", "old")) {
      outbox.send(envelope(jobs.mailbox(), id).replacing("job").reportedTo(jobs.reports().name()));
    }

    awaitTransfers(outbox);

    assertThat(database.column("SELECT id FROM restante_outbox")).isEmpty();
    jobs.requireReplacement("old", "new");
  }

  @Test
  void theWaitInTheOutboxCountsAgainstTheTimeToLive() throws Exception {
    RestMailbox mailbox = domain.mailbox(Map.of("retention", "TIMED"));
    storeOffline(living(mailbox, "short", 60), living(mailbox, "long", 600));
    database.execute(
        "UPDATE restante_outbox SET stored_at = stored_at - 70000,"
            + " stored_uptime = stored_uptime - 70000");

    Outbox outbox = outbox().start();
    awaitTransfers(outbox);

    assertThat(awaitFailure(outbox, REJECTED, "EXPIRED").itemId()).isEqualTo("short");
    assertThat(mailbox.pendingIds()).containsExactly("long");
    assertThat(secondsToLive(mailbox)).isBetween(400L, 530L);
  }

  @Test
  void aShortenedTimeToLiveThatTheServerRefusesIsSentWhole() throws Exception {
    RestMailbox mailbox = domain.mailbox(Map.of("retention", "TIMED"));
    storeOffline(living(mailbox, "long", 600));
    database.execute(
        "UPDATE restante_outbox SET stored_at = stored_at - 70000,"
            + " stored_uptime = stored_uptime - 70000");
    String problem = "{\"code\":\"VALIDATION_FAILED\",\"retryable\":false}";
    Fault refusal = Fault.answer(200, "{\"items\":[{\"problem\":" + problem + "}]}");
    proxy.always(
        request -> (request.body().contains(":600") ? Fault.NONE : refusal).apply(request));

    awaitTransfers(outbox().start());

    assertThat(secondsToLive(mailbox)).isEqualTo(600);
  }

  @Test
  void aJumpOfTheClockThatTheUptimeDoesNotShowExpiresNothing() throws Exception {
    RestMailbox mailbox = domain.mailbox(Map.of("retention", "TIMED"));
    storeOffline(living(mailbox, "job", 600));
    // Only SQLite has the clock of a device, and stores the uptime.
    database.execute("UPDATE restante_outbox SET stored_at = 0 WHERE stored_uptime IS NOT NULL");

    awaitTransfers(outbox().start());

    assertThat(mailbox.pendingIds()).containsExactly("job");
  }

  private void storeOffline(Submission... envelopes) throws Exception {
    try (DeadEndpoint refusing = DeadEndpoint.refusing();
        RestanteClient cutOff = clientOf(URI.create(refusing.url()));
        Outbox offline = database.outbox(cutOff).start()) {
      List.of(envelopes).forEach(offline::send);
    }
    database.execute("UPDATE restante_outbox SET next_attempt = 0");
  }

  private static Submission living(RestMailbox mailbox, String id, long ttlSeconds) {
    return new Submission(
        address(mailbox), id, new byte[1], 1, null, ttlSeconds, null, true, null, null);
  }

  private static long secondsToLive(RestMailbox mailbox) {
    JsonNode envelope = mailbox.pullAll(10).getFirst();
    return Duration.between(
            Instant.parse(envelope.path("acceptedAt").asText()),
            Instant.parse(envelope.path("expiresAt").asText()))
        .toSeconds();
  }

  @Test
  void anAcknowledgementMayOvertakeTheAnswer() throws SQLException {
    RestMailbox own = domain.mailbox();
    RestMailbox bob = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
    CountDownLatch handled = new CountDownLatch(1);
    proxy.next(
        request -> {
          HttpResponse<byte[]> answer = request.send();
          handled.await();
          request.answer(answer);
        });
    Outbox outbox = outbox().start();
    outbox.send(envelope(bob, "m").acknowledgedTo(own.name()));
    eventually().until(() -> bob.count() == 1);
    bob.drain(1).expect(200);
    client.worker(address(own)).handler(ack -> handled.countDown()).start();
    awaitTransfers(outbox);
    assertThat(database.column("SELECT state FROM restante_outbox")).isEmpty();
  }

  @Test
  void aSecondOutboxSendsOnlyAfterTheFirstIsClosed() throws SQLException {
    proxy.always(Fault.answer(502, ""));
    Outbox first = outbox().leaseDuration(FOREVER).start();
    first.send(message("a"));
    awaitFailure(first, PENDING, "HTTP_502");
    try (RestanteClient direct = clientOf(TestServer.baseUri())) {
      Outbox second = database.outbox(direct).leaseDuration(Duration.ofMillis(300)).start();
      second.send(message("b"));
      int before = proxy.requests();
      eventually().until(() -> proxy.requests() > before + 2);
      assertThat(queue.drain()).isEmpty();

      first.close();
      awaitTransfers(second);
    }
    assertThat(queue.drain()).containsExactly("a", "b");
    assertThatThrownBy(() -> first.send(message("c"))).hasMessage("The outbox is closed.");
  }

  @Test
  void aReplacedSenderChangesNoRow() throws SQLException {
    Outbox outbox = outbox().leaseDuration(FOREVER).start();
    outbox.send(message("a"));
    awaitTransfers(outbox);
    database.execute("UPDATE restante_sender SET holder = 'other', fence = fence + 1");
    int before = proxy.requests();
    outbox.send(message("b"));
    eventually().until(() -> proxy.requests() > before + 1);
    assertThat(outbox.count(PENDING)).isOne();
  }

  @Test
  void concurrentCallersReturnAfterTheirCommitOrGetItsFailure() throws SQLException {
    proxy.always(Fault.CUT_BEFORE_REQUEST);
    Outbox outbox = outbox().start();
    Together.call(
        16,
        i -> {
          outbox.send(message("m" + i));
          return assertThat(outbox.list(PENDING, 0, 16))
              .extracting(OutboxItem::itemId)
              .containsOnlyOnce("m" + i);
        });

    database.execute("ALTER TABLE restante_outbox RENAME TO away");
    assertThatThrownBy(() -> outbox.send(message("failed"))).isInstanceOf(DatabaseException.class);
    database.execute("ALTER TABLE away RENAME TO restante_outbox");
    outbox.send(message("later"));
    assertThat(outbox.count(PENDING)).isEqualTo(17);
  }

  @Test
  void onceIsTrueForOneCommittedTransaction() throws SQLException {
    Outbox outbox = outbox().start();
    try (Connection connection = database.begin()) {
      assertThat(outbox.once(connection, "ship", "a")).isTrue();
      connection.rollback();
    }
    Callable<Boolean> ship = () -> once(outbox, "ship", "a");
    assertThat(Together.call(Collections.nCopies(4, ship))).containsOnlyOnce(true);
    assertThat(once(outbox, "bill", "a")).isTrue();
    assertThat(once(outbox, "ship", "A")).isTrue();
    assertThat(once(outbox, "ship", "a ")).isTrue();
    assertThatThrownBy(() -> once(outbox, "ship", "a".repeat(301)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aConnectionWithoutATransactionIsRefused() throws SQLException {
    Outbox outbox = outbox().start();
    try (Connection connection = database.begin()) {
      connection.setAutoCommit(true);
      assertThatThrownBy(() -> outbox.once(connection, "ship", "a"))
          .hasMessageContaining("setAutoCommit(false)");
      assertThatThrownBy(() -> outbox.send(connection, message("a")))
          .hasMessageContaining("setAutoCommit(false)");
    }
    assertThat(once(outbox, "ship", "a")).isTrue();
  }

  @Test
  void onceForgetsAnIdAfter30Days() throws SQLException {
    try (Outbox outbox = outbox().start()) {
      for (int days : List.of(29, 31)) {
        once(outbox, "ship", "day-" + days);
        database.execute(
            "UPDATE restante_once SET created_at = created_at - %d WHERE id = 'day-%d'"
                .formatted(Duration.ofDays(days).toMillis(), days));
      }
    }
    Outbox outbox = outbox().start();
    eventually().until(() -> once(outbox, "ship", "day-31"));
    assertThat(once(outbox, "ship", "day-29")).isFalse();
  }

  @Test
  void ownTablesTakeAnItemLongAfterTheirLastSender() throws SQLException {
    Outbox closed = outbox().start();
    closed.close();
    database.execute("UPDATE restante_sender SET lease_until = 0");

    commit(closed, message("waits"));

    awaitTransfers(outbox().start());
    assertThat(queue.drain()).containsExactly("waits");
  }

  @Test
  void otherTablesTakeAnItemOnlyWhileAnOutboxSendsFromThem() throws SQLException {
    Outbox closed = outbox().start();
    closed.close();
    // From now on, the connections of the application lead to the tables of another outbox.
    database.execute("DELETE FROM restante_identity");

    assertThatThrownBy(() -> commit(closed, message("lost")))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("another database");

    Outbox other = outbox().start();
    commit(other, message("own"));
    awaitTransfers(other);
    commit(closed, message("foreign"));
    awaitTransfers(other);
    assertThat(queue.drain()).containsExactly("own", "foreign");
  }

  @Test
  void applicationWithAnotherNameAndAnotherTokenCannotStart() throws SQLException {
    Callable<Outbox> start = () -> outbox().application("shop").start();
    Together.call(Collections.nCopies(4, start));
    try (RestanteClient other =
        RestanteClient.builder().endpoint(proxy.uri().toString()).token(() -> "other").build()) {
      assertThatThrownBy(() -> database.outbox(other).application("billing").start())
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContainingAll("billing", "shop");
      database.outbox(other).application("shop").start();
    }
    assertThat(database.column("SELECT name FROM restante_application")).containsExactly("shop");
  }

  @Test
  void applicationWithoutANameIsKnownByItsPackage() throws SQLException {
    outbox().start().close();
    try (RestanteClient other =
        RestanteClient.builder().endpoint(proxy.uri().toString()).token(() -> "other").build()) {
      database.outbox(other).start().close();
      assertThatThrownBy(() -> outbox().application("billing").start())
          .hasMessageContainingAll("billing", OutboxContract.class.getPackageName());
    }
  }

  @Test
  void outboxesThatStartTogetherMigrateOnce() throws SQLException {
    Callable<Outbox> start = () -> outbox().start();
    Together.call(Collections.nCopies(4, start));
    assertThat(database.column("SELECT version FROM restante_schema")).containsExactly("1");
  }

  @Test
  void completesAnInterruptedMigrationAndRefusesANewerSchema() throws SQLException {
    outbox().start().close();
    database.execute("DELETE FROM restante_schema");
    database.execute("DELETE FROM restante_schema_addition");
    if (product().equals("sqlite")) {
      // SQLite adds a column and records its script in one transaction.
      database.execute("ALTER TABLE restante_outbox DROP COLUMN stored_at");
      database.execute("ALTER TABLE restante_outbox DROP COLUMN stored_uptime");
    }
    assertThatThrownBy(() -> outbox().migrate(false).start())
        .hasMessageEndingWith("Run its migrations.");
    outbox().start().close();
    outbox().migrate(false).start().close();

    database.execute("INSERT INTO restante_schema VALUES (4)");
    assertThatThrownBy(() -> outbox().start()).hasMessageEndingWith("Upgrade the client.");
  }
}
