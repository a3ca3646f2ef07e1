package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.GeneralLog;
import io.restante.test.harness.JmsServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.WebhookReceiver;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** AMQP links, an MDB, a push and a forward that wait for messages. */
@OnJmsServer
class IdleConsumersIT {
  /** Without change notifications, each consumer reads again within this time. */
  private static final Duration LONGEST_POLL_INTERVAL = Duration.ofSeconds(21);

  private static final String WAITS_OF_GROUPS = "store the waits of groups";

  private final OwnServer own = JmsServer.running();
  private final RestClient admin = own.admin(0);
  private final TestDomain domain = TestDomain.newDomain(admin);
  private final TestPrincipal user =
      domain.principalWith(
          "queue:consume",
          "queue:enqueue",
          "queue:manage",
          "transfer:operate",
          "topic:read",
          "group:consume",
          "mailbox:receive");
  private final RestQueue plain = RestQueue.in(domain, Map.of());
  private final RestQueue selected = RestQueue.in(domain, Map.of());
  private final RestQueue ofBean = RestQueue.in(domain, Map.of());
  private final RestQueue pushed = RestQueue.in(domain, Map.of());
  private final RestQueue forwarded = RestQueue.in(domain, Map.of());
  private final List<RestQueue> queues = List.of(plain, selected, ofBean, pushed, forwarded);
  private final RestQueue target = RestQueue.in(domain, Map.of());
  private final RestTopic topic = RestTopic.in(domain, Map.of());
  private final RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
  private final RestMailbox mailbox = domain.mailbox();
  private final Application application = Application.on(own);
  private final WebhookReceiver endpoint = WebhookReceiver.start();
  private final Management management = own.management(0);
  private final JMSContext jms =
      new JmsConnectionFactory(
              "test",
              user.token(),
              "amqpws://127.0.0.1:" + own.node(0).httpPort() + "/restante/amqp")
          .createContext();

  @AfterEach
  void close() throws SQLException {
    try (application;
        endpoint;
        management;
        jms) {
      GeneralLog.stop(own);
      queues.forEach(queue -> queue.delete(true));
    }
  }

  /** The consumers share one test, because it must watch them for a long time. */
  @Test
  void consumersRunNoStatementUntilAMessageArrivesAndEndAtARevocation(@TempDir Path directory)
      throws Exception {
    GeneralLog log = GeneralLog.startInFile(own, directory).withParameters();
    List<JMSConsumer> links = startConsumers();

    Timers.suspend(management, WAITS_OF_GROUPS);
    long received;
    try {
      awaitNoReads(log);
      received = storedReceiveOfGroup();
    } finally {
      Timers.activate(management, WAITS_OF_GROUPS);
    }

    requireThatWaitsCountAsReceives(received);
    requireThatEachGetsAMessage(links);
    requireThatEachEndsWithItsGrant(links);
  }

  private List<JMSConsumer> startConsumers() {
    String name = admin.get("/principals/" + user.id()).expect(200).text("name");
    application.bean("destination=" + ofBean.path(), "user=" + name).deploy();
    user.client().put(pushed.path() + "/push", Map.of("url", endpoint.url("/run"))).expect(201);
    user.client()
        .put(
            forwarded.path() + "/forward",
            Map.of("domain", domain.domain(), "queue", target.name()))
        .expect(201);
    return List.of(
        link(plain),
        jms.createConsumer(jms.createQueue(selected.path()), "region IS NULL"),
        jms.createConsumer(jms.createTopic(topic.path())),
        link(group),
        link(mailbox));
  }

  private void awaitNoReads(GeneralLog log) throws Exception {
    List<Pattern> reads = new ArrayList<>();
    for (RestQueue queue : queues) {
      reads.add(lockOf("queue_counter", idOf("queue", queue)));
    }
    reads.add(lockOf("topic_progress", idOf("topic_group", group)));
    reads.add(Pattern.compile("topic_id = " + idOf("topic", topic) + "\\b"));
    reads.add(Pattern.compile("(?i)from mailbox .*id ?= ?" + idOf("mailbox", mailbox) + "\\b"));
    for (Pattern first : reads) {
      patiently().alias(first.pattern()).until(() -> !matches(log, List.of(first)).isEmpty());
    }
    AtomicInteger known = new AtomicInteger();
    patiently()
        .pollInterval(Duration.ofSeconds(1))
        .during(LONGEST_POLL_INTERVAL)
        .untilAsserted(
            () -> {
              List<String> all = matches(log, reads);
              assertThat(all.subList(known.getAndSet(all.size()), all.size())).isEmpty();
            });
  }

  private void requireThatWaitsCountAsReceives(long storedBefore) {
    Instant recently = Instant.now().minusSeconds(2);
    for (RestResource<?> source : List.of(plain, selected, ofBean, pushed, group)) {
      assertThat(Instant.parse(admin.get(source.path() + "/consumers").text("lastReceiveAt")))
          .isAfter(recently);
    }
    Timers.trigger(management, WAITS_OF_GROUPS);
    patiently().until(() -> storedReceiveOfGroup() > storedBefore);
  }

  private long storedReceiveOfGroup() throws SQLException {
    return own.queryNumber(
        "SELECT TO_SECONDS(received_at) FROM topic_progress WHERE group_id = "
            + idOf("topic_group", group));
  }

  private void requireThatEachGetsAMessage(List<JMSConsumer> links) {
    String id = application.text("awaited");
    queues.forEach(queue -> queue.enqueue(id, Application.body(id)).expect(201));
    topic.publish(id).expect(201);
    group.publish(id);
    mailbox.submit(id).expect(201);

    links.forEach(link -> assertThat(link.receive(20_000)).isNotNull());
    queues.forEach(queue -> patiently().until(() -> queue.state(id).equals("ACKED")));
    assertThat(application.rows()).containsExactly(id);
    assertThat(endpoint.calls()).hasSize(1);
    assertThat(target.drain()).containsExactly(id);
  }

  /** The time limit is below that of the periodic check, so only a notification is fast enough. */
  private void requireThatEachEndsWithItsGrant(List<JMSConsumer> links) {
    domain.replaceGrants(user);

    patiently()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () -> {
              // Unlike a receive, this call sends no frame.
              links.forEach(
                  link ->
                      assertThatThrownBy(link::getMessageSelector)
                          .isInstanceOf(JMSRuntimeException.class));
              assertThat(application.listed().path("lastError").asText()).contains("queue:consume");
              assertThat(List.of(pushed.path() + "/push", forwarded.path() + "/forward"))
                  .map(path -> admin.get(path).json().at("/failing/code").asText())
                  .containsOnly("FORBIDDEN");
            });
  }

  private JMSConsumer link(RestResource<?> source) {
    return jms.createConsumer(jms.createQueue(source.path()));
  }

  /** Matches the lock of a row, alone or in a list. */
  private static Pattern lockOf(String table, long id) {
    return Pattern.compile(
        "( %1$s .*_id = %2$d|[\\[,]%2$d[,\\]].* %1$s .*) FOR UPDATE".formatted(table, id));
  }

  private static List<String> matches(GeneralLog log, List<Pattern> patterns) throws IOException {
    return log.text()
        .lines()
        .filter(line -> patterns.stream().anyMatch(pattern -> pattern.matcher(line).find()))
        .toList();
  }

  private long idOf(String table, RestResource<?> resource) throws SQLException {
    return own.queryNumber(
        "SELECT MAX(id) FROM %s WHERE name = '%s'".formatted(table, resource.name()));
  }
}
