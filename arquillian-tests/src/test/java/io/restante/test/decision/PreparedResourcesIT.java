package io.restante.test.decision;

import static io.restante.test.decision.Ledger.COMMITTED;
import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.decision.Ledger.Held;
import io.restante.test.fixture.RestResource;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.jms.Application;
import io.restante.test.mailbox.ReportedJobs;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.QueueRows;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a prepared commit means for the other users of its resources. */
@Tag("slow")
class PreparedResourcesIT extends OnH2 {
  @AfterEach
  void check() {
    ledger.waiting().forEach(ledger::open);
    assertThat(inconsistent()).isEmpty();
  }

  @Test
  void fiftyTransactionsShareTheRoomForTwenty() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxStoredMessages", 20));

    List<Held> all = Together.call(50, i -> ledger.hold(steps("send %s m%d", queue, i)));

    assertThat(all)
        .filteredOn(held -> held.gate() == null)
        .hasSize(30)
        .allSatisfy(refused -> assertThat(refused.result().join()).contains("The queue is full"));
    assertThat(queue.enqueue("rest").text()).contains("RESOURCE_EXHAUSTED");
    all.stream().filter(held -> held.gate() != null).forEach(Held::commit);
    patiently().until(() -> queue.counter("storedMessages") == 20);
    assertThat(Ledger.take(queue)).hasSize(20).doesNotHaveDuplicates();
  }

  @Test
  void commitMayUseTheRoomThatItFrees() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxStoredMessages", 3));
    Stream.of("a", "b", "c").forEach(id -> Ledger.enqueue(queue, id, id));

    Held first = ledger.hold(steps("receive %s;send %1$s again", queue));
    ledger.commit(steps("receive %s;send %1$s again", queue));
    assertThat(ledger.run(steps("receive %s;send %1$s x times=2", queue))).contains("is full");
    first.commit();

    assertThat(queue.counter("storedMessages")).isEqualTo(3);
  }

  @Test
  void preparedEnvelopeCountsForTheShareOfItsSender() {
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCountPerSender", 1));
    Held held = ledger.hold(steps("send %s first", mailbox));

    assertThat(mailbox.submit("second").text()).contains("MAILBOX_FULL");
    mailbox.as(domain.sender()).submit("other").expect(201);
    held.abort();

    mailbox.submit("second").expect(201);
  }

  @Test
  void preparedEnvelopeReplacesOnlyAtItsFinish() {
    ReportedJobs jobs = ReportedJobs.in(domain);
    ledger.commit(job(jobs, "old"));
    patiently().until(() -> jobs.mailbox().count() == 1);

    ledger.hold(job(jobs, "aborted")).abort();
    Held held = ledger.hold(job(jobs, "new"));
    assertThat(jobs.mailbox().pendingIds()).containsExactly("old");
    assertThat(jobs.reports().counter("storedMessages")).isZero();
    held.commit();

    patiently().until(() -> jobs.mailbox().pendingIds().contains("new"));
    assertThat(jobs.mailbox().pull("").text()).contains("text/plain; charset=utf-8");
    jobs.requireReplacement("old", "new");
  }

  @Test
  void laterReplacementCannotOvertakeAPreparedOne() {
    ReportedJobs jobs = ReportedJobs.in(domain);
    Map<String, ?> key = Map.of("replaceKey", "job");
    Held held = ledger.hold(job(jobs, "older"));

    assertThat(jobs.mailbox().submit("newer", new byte[1], key).code()).isEqualTo("UNAVAILABLE");
    held.commit();
    patiently().until(() -> jobs.mailbox().count() == 1);
    jobs.mailbox().submit("newer", new byte[1], key).expect(201);

    assertThat(jobs.mailbox().pendingIds()).containsExactly("newer");
  }

  @Test
  void envelopeWithoutAnOwnDatasourceReplacesOnlyIfItsTransactionCommits() {
    ReportedJobs jobs = ReportedJobs.in(domain);
    ledger.commit(withoutRow(job(jobs, "old")));

    assertThat(ledger.run(withoutRow(job(jobs, "aborted")) + ";fail"))
        .contains("RollbackException");
    assertThat(jobs.mailbox().pendingIds()).containsExactly("old");
    ledger.commit(withoutRow(job(jobs, "new")));

    jobs.requireReplacement("old", "new");
  }

  @Test
  void sessionBeanReplacesOnlyIfItsTransactionCommits() {
    host.deploy(
        Ledger.archive("replacing", Map.of(), "")
            .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml"));
    Ledger beans = new Ledger(host.application("replacing"));
    ReportedJobs jobs = ReportedJobs.in(domain);
    String sender = domain.principalWith("mailbox:submit", "queue:enqueue").id();
    String submit =
        "submit %s %s %s %s job "
            .formatted(sender, domain.domain(), jobs.mailbox().name(), jobs.reports().name());
    beans.commit(submit + "old");

    assertThat(beans.run(submit + "aborted;fail")).contains("RollbackException");
    assertThat(jobs.mailbox().pendingIds()).containsExactly("old");
    beans.commit(submit + "new");

    jobs.requireReplacement("old", "new");
  }

  private String job(ReportedJobs jobs, String id) {
    return steps(
        "send %s x restanteReplaceKey=job restanteReportTo=%s _AMQ_DUPL_ID=%s",
        jobs.mailbox(), jobs.reports().name(), id);
  }

  private static String withoutRow(String steps) {
    return steps.replace(";row Shop x", "");
  }

  @Test
  void idIsTakenUntilTheDecision() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestMailbox mailbox = domain.mailbox();
    String steps =
        steps(
            "send %s x _AMQ_DUPL_ID=id times=2;send %s x _AMQ_DUPL_ID=id;send %s x _AMQ_DUPL_ID=id",
            queue, topic, mailbox);
    Held first = ledger.hold(steps);

    queue.enqueue("id").expect(503);
    topic.publish("id").expect(503);
    mailbox.submit("id").expect(503);
    CompletableFuture<String> second = ledger.start(steps);
    first.commit();

    assertThat(second.join()).isEqualTo(COMMITTED);
    assertThat(
            List.of(
                queue.counter("storedMessages"), topic.counter("storedEvents"), mailbox.count()))
        .containsOnly(1L);
    assertThat(ledger.run(steps("send %s other _AMQ_DUPL_ID=id", queue)))
        .contains("messageId is stored");
  }

  @Test
  void messageWhoseGeneratedIdWasTakenGetsAnother() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestTopic topic = RestTopic.in(domain, Map.of());
    for (RestResource<?> target : List.of(queue, topic)) {
      CompletableFuture<String> result = ledger.start(steps("showId %s", target));
      String id = patiently().until(ledger::waiting, gates -> !gates.isEmpty()).get(0);
      ledger.commit(steps("send %s chosen _AMQ_DUPL_ID=%s", target, id));
      ledger.open(id);
      assertThat(result.join()).isEqualTo(COMMITTED);
    }

    patiently()
        .untilAsserted(() -> assertThat(topic.read("").text()).contains("chosen", "generated"));
    assertThat(Ledger.take(queue)).containsExactly("chosen", "generated");
  }

  @Test
  void sendsToOneKeyFinishInTheOrderOfTheirPreparation() {
    RestQueue queue = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    Held first = ledger.hold(steps("send %s first JMSXGroupID=a", queue));
    Held aborted = ledger.hold(steps("send %s aborted JMSXGroupID=a", queue));
    Held other = ledger.hold(steps("send %s other JMSXGroupID=b", queue));

    ledger.commit(steps("send %s last JMSXGroupID=a", queue));
    other.commit();
    patiently().until(() -> queue.counter("storedMessages") > 0);
    assertThat(Ledger.take(queue)).containsExactly("other");
    aborted.abort();
    first.commit();

    patiently().until(() -> queue.counter("storedMessages") == 2);
    assertThat(Ledger.take(queue)).containsExactly("first", "last");
  }

  @Test
  void preparedSendsFollowMessageGroups() {
    RestQueue queue =
        RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY", "messageGroups", true));
    Held inDoubt = ledger.hold(steps("send %s doubtful", queue));
    queue.put(Map.of("messageGroups", false)).expect(409);

    ledger.commit(steps("send %s later JMSXGroupID=a _AMQ_SCHED_DELIVERY=32000000000000", queue));
    ledger.commit(steps("send %s grouped JMSXGroupID=a", queue));
    ledger.commit(steps("send %s free times=2", queue));

    patiently().until(() -> queue.counter("storedMessages") == 4);
    assertThat(RestQueue.deliveries(queue.receive(Map.of("maxMessages", 10)))).hasSize(3);
    inDoubt.abort();
  }

  @Test
  void nothingRefusesAPreparedSend() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestMailbox mailbox = domain.mailbox();
    Held held = ledger.hold(steps("send %s x times=2;send %s x;send %s xx", queue, topic, mailbox));

    Stream.of(queue, topic, mailbox)
        .forEach(
            target ->
                assertThat(target.delete(false).expect(409).text()).contains("/admin/commits"));
    queue.put(Map.of("ordering", "STRICT_PER_KEY")).expect(409);
    queue.put(Map.of("maxInFlightBytes", 20, "payloadLimitBytes", 20)).expect(409);
    queue.put(Map.of("maxStoredMessages", 1, "payloadLimitBytes", 20)).expect(200);
    mailbox.put(Map.of("maxEnvelopeBytes", 1)).expect(200);
    host.admin().post(topic.path() + "/pause", Map.of()).expect(200);
    held.commit();

    patiently().until(() -> queue.counter("storedMessages") == 2);
    assertThat(List.of(topic.counter("storedEvents"), mailbox.count())).containsOnly(1L);
  }

  @Test
  void partsOfDeletedAndMovedResourcesAreDropped() {
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    group.topic().publish("e", Application.body("e")).expect(201);
    RestQueue kept = RestQueue.in(domain, Map.of());
    List<RestResource<?>> gone =
        List.of(RestQueue.in(domain, Map.of()), RestTopic.in(domain, Map.of()), domain.mailbox());
    double before = Metrics.of("restante_prepared_dropped_parts_total");
    Held held =
        ledger.hold(
            steps(
                "receive %s;send %s x;send %s x;send %s x;send %s kept",
                group, gone.get(0), gone.get(1), gone.get(2), kept));

    gone.forEach(resource -> resource.delete(true).expect(204));
    group.seek("BEGINNING").expect(200);
    held.commit();

    patiently().until(() -> Metrics.of("restante_prepared_dropped_parts_total") == before + 4);
    assertThat(Ledger.take(kept)).containsExactly("kept");
  }

  @Test
  void fullTopicDropsItsOldestEventAtThePreparation() {
    RestTopic topic = RestTopic.in(domain, Map.of("maxEvents", 2, "whenFull", "DROP_OLDEST"));
    topic.publishAll(List.of("a", "b"));

    Held held = ledger.hold(steps("send %s x _AMQ_DUPL_ID=d", topic));
    topic.publish("c").expect(201);
    held.commit();

    patiently()
        .untilAsserted(() -> assertThat(RestTopic.ids(topic.read(""))).containsExactly("c", "d"));
  }

  @Test
  void messageThatExpiresBeforeItsFinishIsNotDelivered() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    Held held = ledger.hold(steps("send %s old ttl=20000;send %1$s new", queue));

    TestServer.advanceClock(Duration.ofSeconds(30));
    held.commit();

    patiently().until(() -> queue.counter("storedMessages") == 1);
    assertThat(Ledger.take(queue)).containsExactly("new");
  }

  @Test
  void finishWaitsForARepairWhichRestoresTheReservation() throws SQLException {
    RestQueue queue = RestQueue.in(domain, Map.of("maxStoredMessages", 2));
    Held first = ledger.hold(steps("send %s first", queue));
    Held second = ledger.hold(steps("send %s second", queue));
    execute("UPDATE queue_counter SET prepared = NULL WHERE queue_id = " + QueueRows.key(queue));
    assertThat(inconsistent()).hasSize(1);

    first.commit();
    assertThat(queue.counter("storedMessages")).isZero();
    repair(queue);

    patiently().until(() -> queue.counter("storedMessages") == 1);
    assertThat(queue.enqueue("third").text()).contains("RESOURCE_EXHAUSTED");
    second.commit();
  }

  @Test
  void repairFreesAPinWithoutACommit() throws SQLException {
    RestQueue queue = RestQueue.in(domain, Map.of("retryBaseMillis", 0));
    Ledger.enqueue(queue, "m", "text");
    Held held = ledger.hold(steps("receive %s", queue));
    execute(
        "DELETE FROM prepared_part WHERE kind = 'QUEUE' AND resource_id = " + QueueRows.key(queue));
    held.abort();
    assertThat(inconsistent()).hasSize(1);

    repair(queue);

    assertThat(Ledger.take(queue)).containsExactly("text");
  }

  @ParameterizedTest
  @CsvSource({"60, 1000000", "5000, 10"})
  void largeTransactionIsPreparedWhole(int messages, int bytes) {
    RestQueue queue = RestQueue.in(domain, Map.of("payloadLimitBytes", 1 << 20));

    ledger.commit(steps("send %s x times=%d repeat=%d", queue, messages, bytes));

    patiently().until(() -> queue.counter("storedMessages") == messages);
    queue.delete(true).expect(204);
  }

  @Test
  void administratorEndsCommitsFromTheirRows() throws SQLException {
    StuckCommit.delete();
    RestQueue queue = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    RestTopic topic = RestTopic.in(domain, Map.of("filterHeaders", List.of("colour")));
    RestGroup red =
        RestGroup.of(topic, Map.of("filter", Map.of("headers", Map.of("colour", List.of("red")))));
    RestMailbox mailbox = domain.mailbox();
    Held first = ledger.hold(steps("send %s aborted JMSXGroupID=k", queue));
    Held second =
        ledger.hold(
            steps(
                "send %s secret JMSXGroupID=k priority=7;send %s secret colour=red;send %s secret",
                queue, topic, mailbox));
    assertThat(
            execute(
                "UPDATE prepared_part SET part = part WHERE CONCAT(facts, body) LIKE '%secret%'"))
        .isZero();

    TestServer.advanceClock(Duration.ofMinutes(2));
    JsonNode listed = host.commits();
    assertThat(listed.findValuesAsText("datasource")).containsOnly("java:jboss/datasources/Shop");
    assertThat(listed.findValuesAsText("sends")).containsExactly("1", "3");
    assertThat(listed.get(1).findValuesAsText("address"))
        .containsExactlyInAnyOrder(queue.path(), topic.path(), mailbox.path());
    assertThat(host.admin().get("/domains/main/overview").text()).contains("COMMITS_IN_DOUBT");
    patiently().until(() -> Metrics.of("restante_commits_in_doubt") == 2);
    end(listed.get(1), "finish").expect(409);
    end(listed.get(0), "abort").expect(204);
    end(listed.get(1), "finish").expect(204);
    end(listed.get(1), "abort").expect(404);
    first.abort();
    second.commit();

    assertThat(queue.counter("storedMessages")).isOne();
    assertThat(queue.receive().text())
        .contains("\"secret\"", "\"priority\":7", "\"orderingKey\":\"k\"");
    assertThat(red.receive(Map.of()).text()).contains("\"secret\"");
    assertThat(mailbox.pull("").text()).contains("c2VjcmV0");
  }

  /** The sender computes the expiry of a message by the real clock. */
  @AfterEach
  void putTheClockBack() {
    TestServer.resetClock();
  }

  private Reply end(JsonNode commit, String how) {
    return host.admin().post("/admin/commits/" + commit.required("id").asText() + "/" + how, null);
  }

  private void repair(RestQueue queue) {
    host.admin()
        .post("/admin/check/repair", Map.of("domain", queue.domain(), "queue", queue.name()))
        .expect(200);
  }

  private static int execute(String sql) throws SQLException {
    try (Connection database = TestServer.openDatabase();
        Statement statement = database.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  @Test
  void lastValuesFinishInTheOrderOfTheirPreparationInAFullQueue() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxStoredMessages", 1));
    ledger.commit(steps("send %s v1 restanteReplaceKey=k", queue));
    Held first = ledger.hold(steps("send %s v2 restanteReplaceKey=k", queue));
    Held second = ledger.hold(steps("send %s v3 restanteReplaceKey=k", queue));

    second.commit();
    first.commit();

    patiently()
        .until(
            () ->
                queue.caller().get(queue.path() + "/messages").json().path("messages").size() == 3);
    assertThat(Ledger.take(queue)).containsExactly("v3");
  }

  @Test
  void pinnedMessageIsReplacedOnlyWhenItsCommitIsAborted() {
    RestQueue queue = RestQueue.in(domain, Map.of("lastValue", true, "retryBaseMillis", 0));
    ledger.commit(steps("send %s old _AMQ_LVQ_NAME=Grüße", queue));
    Held held = ledger.hold(steps("receive %s", queue));
    ledger.commit(steps("send %s new _AMQ_LVQ_NAME=Grüße", queue));
    assertThat(queue.counter("storedMessages")).isEqualTo(2);

    held.abort();

    assertThat(Ledger.take(queue)).containsExactly("new");
  }

  @Test
  void scheduledMessageDoesNotReplaceTheLastValue() {
    RestQueue queue = RestQueue.in(domain, Map.of("lastValue", true));
    ledger.commit(steps("send %s now _AMQ_LVQ_NAME=k", queue));

    ledger
        .hold(steps("send %s later _AMQ_LVQ_NAME=k _AMQ_SCHED_DELIVERY=32000000000000", queue))
        .commit();

    patiently().until(() -> queue.counter("scheduledMessages") == 1);
    assertThat(queue.drain()).hasSize(1);
  }

  @Test
  void lastValueNameHasNoEffectWithoutTheSetting() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    ledger.commit(steps("send %s same _AMQ_LVQ_NAME=k times=2", queue));

    assertThat(Ledger.take(queue)).hasSize(2);
  }

  @Test
  void messageThatExpiresInItsTransactionIsParkedAndComesAfterARedrive() {
    RestQueue queue = RestQueue.in(domain, Map.of("onExpiry", "PARK"));
    CompletableFuture<String> result =
        ledger.start(steps("send %s late ttl=1 _AMQ_DUPL_ID=late;open slow", queue));
    ledger.awaitGate("slow");
    ledger.open("slow");
    assertThat(result.join()).isEqualTo(COMMITTED);
    patiently().until(() -> queue.counter("deadLetterMessages") == 1);

    queue.act("redrive", "late").expect(200);

    Held held = ledger.hold(steps("receive %s", queue));
    assertThat(held.received()).isEqualTo("late");
    held.commit();
  }

  @Test
  void neitherALateFinishNorAnExpiredMessageReplacesTheLastValue() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    Held overtaken = ledger.hold(steps("send %s old restanteReplaceKey=k _AMQ_DUPL_ID=old", queue));
    queue.enqueue("new", Map.of("replaceKey", "k")).expect(201);

    overtaken.commit();
    ledger.commit(steps("send %s expired restanteReplaceKey=k ttl=1;work 5", queue));

    patiently().until(() -> queue.counter("expiredMessages") == 1);
    assertThat(queue.inspect("old").text("reason")).isEqualTo("REPLACED");
    assertThat(queue.drain()).containsExactly("new");
  }
}
