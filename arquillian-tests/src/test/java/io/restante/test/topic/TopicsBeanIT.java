package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Together;
import io.restante.test.shop.Bookings;
import io.restante.topic.EventDetails;
import io.restante.topic.EventQuery;
import io.restante.topic.GroupAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishReceipt;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.Topics;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBTransactionRequiredException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The session bean for topics, in transactions of an application on the same server. The
 * application also writes its own table.
 */
@ExtendWith(ArquillianExtension.class)
class TopicsBeanIT {
  private static final String RESOURCE = "topic-fixture.properties";

  /** At least one for each test. */
  private static final int TOPICS = 20;

  private static final AtomicInteger USED = new AtomicInteger();

  private final Properties fixture = new Properties();
  private final String booking = "booking-" + UUID.randomUUID();

  @EJB(lookup = "java:global/restante/restante-ejb/TopicsBean!io.restante.topic.Topics")
  private Topics topics;

  @EJB private Bookings bookings;

  @Resource private UserTransaction transaction;
  @Resource private TransactionSynchronizationRegistry registry;

  private TopicAddress topic;

  @Deployment
  static WebArchive deployment() {
    TestDomain domain = TestDomain.newDomain();
    for (int i = 0; i < TOPICS; i++) {
      RestTopic.named(domain, "topic" + i).put(Map.of()).expect(201);
      RestGroup.named(RestTopic.named(domain, "topic" + i), "billing").put(Map.of()).expect(201);
    }
    String properties =
        String.join(
            "\n",
            "domain=" + domain.domain(),
            "producer=" + domain.principal(domain.grant("topic:publish", "topics/*")).id(),
            "consumer=" + domain.principal(domain.grant("group:consume", "topics/*")).id(),
            "reader=" + domain.principal(domain.grant("topic:read", "topics/*")).id());
    return InsideServer.archive(TopicsBeanIT.class, Bookings.class, Together.class)
        .addAsResource(new StringAsset(properties), RESOURCE);
  }

  @BeforeEach
  void useNewTopic() throws IOException {
    try (InputStream stream = getClass().getClassLoader().getResourceAsStream(RESOURCE)) {
      fixture.load(stream);
    }
    topic = new TopicAddress(fixture.getProperty("domain"), "topic" + USED.getAndIncrement());
  }

  @AfterEach
  void endTransaction() throws Exception {
    if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
      transaction.rollback();
    }
  }

  @Test
  void rolledBackEventIsNotPublishedAndUsesNoPosition() throws Exception {
    transaction.begin();
    bookings.book(booking);
    assertThat(publish("e1").position()).isEqualTo(1);
    transaction.rollback();

    assertThat(read()).isEmpty();
    assertThat(bookings.count(booking)).isZero();
    assertThat(publish("e2").position()).isEqualTo(1);
  }

  @Test
  void eventAndRowOfTheCallerBecomeVisibleTogether() throws Exception {
    transaction.begin();
    bookings.book(booking);
    publish("e1");
    assertThat(elsewhere(this::read)).isEmpty();
    assertThat(elsewhere(() -> bookings.count(booking))).isZero();
    transaction.commit();

    assertThat(read()).containsExactly("e1");
    assertThat(bookings.count(booking)).isEqualTo(1);
  }

  @Test
  void callPublishesAllEventsOrNone() {
    publish("e1");

    assertRefused(
        ErrorCode.MESSAGE_ID_CONFLICT,
        () -> topics.publish(producer(), List.of(event("e2", "1"), event("e1", "2"))));
    assertThat(read()).containsExactly("e1");

    List<PublishReceipt> receipts =
        topics.publish(producer(), List.of(event("e2", "1"), event("e1", "1"), event("e3", "1")));
    assertThat(receipts).extracting(PublishReceipt::position).containsExactly(2L, 1L, 3L);
    assertThat(receipts).extracting(PublishReceipt::duplicate).containsExactly(false, true, false);
    assertThat(read()).containsExactly("e1", "e2", "e3");
  }

  @Test
  void refusedEventRollsBackTheTransactionOfTheCaller() throws Exception {
    publish("e1");
    transaction.begin();
    bookings.book(booking);
    publish("e2");
    assertRefused(
        ErrorCode.MESSAGE_ID_CONFLICT, () -> topics.publish(producer(), List.of(event("e1", "2"))));

    assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
    assertThatThrownBy(() -> transaction.commit()).isInstanceOf(RollbackException.class);
    assertThat(read()).containsExactly("e1");
    assertThat(bookings.count(booking)).isZero();
  }

  @Test
  void readReturnsEventsThatWereCommittedAfterItsTransactionBegan() throws Exception {
    transaction.begin();
    assertThat(read()).isEmpty();
    elsewhere(() -> publish("e1"));

    assertThat(read()).containsExactly("e1");
  }

  @Test
  void eventIsReadAsItWasPublished() {
    String payload = "{\"b\":[1.50,null,\"\\u00e9\"],\"a\":12345678901234567890}";
    EventDetails details =
        new EventDetails(3, Instant.parse("2026-11-29T10:00:00.123Z"), "talk", "cause");
    OutgoingEvent sent =
        new OutgoingEvent(
            topic,
            "e1",
            "order.placed",
            "order-7",
            payload,
            Map.of("h1", "v 1"),
            details,
            new OutgoingEvent.Expected(0L, 1L),
            null,
            null,
            null);
    PublishReceipt receipt = topics.publish(producer(), List.of(sent)).get(0);

    PublishedEvent read = topics.read(reader(), topic, EventQuery.first()).events().get(0);

    assertThat(read)
        .isEqualTo(
            new PublishedEvent(
                1,
                read.sequence(),
                "e1",
                "order.placed",
                "order-7",
                payload,
                Map.of("h1", "v 1"),
                details,
                receipt.publishedAt(),
                null,
                null,
                null,
                null));
  }

  @Test
  void publishAtCommitPublishesWhenTheTransactionCommits() throws Exception {
    transaction.begin();
    publishAtCommit(event("e1", "1"), event("e2", "1"));
    bookings.book(booking);
    assertThat(read()).isEmpty();
    transaction.commit();

    assertThat(read()).containsExactly("e1", "e2");
    assertThat(bookings.count(booking)).isEqualTo(1);
  }

  @Test
  void publishAtCommitPublishesNothingIfTheTransactionIsRolledBack() throws Exception {
    transaction.begin();
    publishAtCommit(event("e1", "1"));
    transaction.rollback();

    assertThat(read()).isEmpty();
    assertThat(publish("e2").position()).isEqualTo(1);
  }

  /** If the transaction had locked the topic, the other producer would fail after five seconds. */
  @Test
  void publishAtCommitDoesNotLockTheTopicBeforeTheCommit() throws Exception {
    transaction.begin();
    publishAtCommit(event("late", "1"));
    bookings.book(booking);
    assertThat(elsewhere(() -> publish("early")).position()).isEqualTo(1);
    transaction.commit();

    assertThat(read()).containsExactly("early", "late");
  }

  /** An entity manager flushes in such a synchronization, which it registers at its first use. */
  @Test
  void publishAtCommitDoesNotLockTheTopicDuringALaterFlush() throws Exception {
    transaction.begin();
    publishAtCommit(event("late", "1"));
    registry.registerInterposedSynchronization(
        new Synchronization() {
          @Override
          public void beforeCompletion() {
            elsewhere(() -> publish("early"));
          }

          @Override
          public void afterCompletion(int status) {}
        });

    transaction.commit();

    assertThat(read()).containsExactly("early", "late");
  }

  @Test
  void callsOfPublishAtCommitInOppositeOrderDoNotDeadlock() {
    List<TopicAddress> both =
        List.of(topic, new TopicAddress(topic.domain(), "topic" + USED.getAndIncrement()));
    CyclicBarrier commit = new CyclicBarrier(2);
    List<Callable<Object>> producers = new ArrayList<>();
    for (int first : List.of(0, 1)) {
      producers.add(
          () -> {
            for (int round = 0; round < 10; round++) {
              transaction.begin();
              for (TopicAddress next : List.of(both.get(first), both.get(1 - first))) {
                publishAtCommit(
                    OutgoingEvent.of(next, first + "-" + round, "order.placed", null, "1"));
              }
              commit.await(30, TimeUnit.SECONDS);
              transaction.commit();
            }
            return null;
          });
    }

    Together.call(producers);

    assertThat(both)
        .allSatisfy(
            each ->
                assertThat(topics.read(reader(), each, EventQuery.first()).events()).hasSize(20));
  }

  @Test
  void callsOfPublishAtCommitKeepTheirOrder() throws Exception {
    transaction.begin();
    publishAtCommit(event("e2", "1"));
    publishAtCommit(event("e1", "1"), event("e2", "1"));
    transaction.commit();

    assertThat(read()).containsExactly("e2", "e1");
  }

  @Test
  void eventThatIsRefusedAtTheCommitRollsBackTheTransaction() throws Exception {
    publish("e1");
    transaction.begin();
    bookings.book(booking);
    publishAtCommit(event("e2", "1"), event("e1", "2"));

    assertThatThrownBy(() -> transaction.commit())
        .isInstanceOf(RollbackException.class)
        .hasRootCauseInstanceOf(RestanteException.class);
    assertThat(read()).containsExactly("e1");
    assertThat(bookings.count(booking)).isZero();
  }

  @Test
  void publishAtCommitNeedsATransaction() {
    assertThatThrownBy(() -> publishAtCommit(event("e1", "1")))
        .isInstanceOf(EJBTransactionRequiredException.class);
  }

  @Test
  void acknowledgementCommitsWithItsEffectAndOnlyOnce() throws Exception {
    Caller consumer = new Caller(fixture.getProperty("consumer"));
    GroupAddress group = new GroupAddress(topic, "billing");
    ReceiveRequest request = new ReceiveRequest(null, 1, 1_000, Duration.ofMinutes(1));
    publish("e1");
    DeliverySettlement delivery =
        new DeliverySettlement(topics.receive(consumer, group, request).get(0).token(), null, null);
    Runnable process =
        () -> {
          bookings.book(booking);
          topics.settle(consumer, group, Settlement.ACK, delivery);
        };

    transaction.begin();
    process.run();
    transaction.rollback();
    transaction.begin();
    process.run();
    transaction.commit();

    assertThat(bookings.count(booking)).isEqualTo(1);
    assertRefused(
        ErrorCode.NOT_FOUND,
        () -> topics.receive(consumer, new GroupAddress(topic, "none"), request));
    assertRefused(ErrorCode.FORBIDDEN, () -> topics.receive(reader(), group, request));
    transaction.begin();
    assertRefused(
        ErrorCode.STALE_LEASE, () -> topics.settle(consumer, group, Settlement.ACK, delivery));
    assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
  }

  @Test
  void callersWithoutTheGrantAreRefused() throws Exception {
    List<OutgoingEvent> events = List.of(event("e1", "1"));
    assertRefused(ErrorCode.FORBIDDEN, () -> topics.publish(reader(), events));
    assertRefused(ErrorCode.FORBIDDEN, () -> topics.read(producer(), topic, EventQuery.first()));
    transaction.begin();
    assertRefused(ErrorCode.FORBIDDEN, () -> topics.publishAtCommit(reader(), events));
  }

  private static void assertRefused(ErrorCode code, Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            RestanteException.class, refusal -> assertThat(refusal.code()).isEqualTo(code));
  }

  /** Calls on another thread, and so outside the transaction of the test. */
  private static <T> T elsewhere(Callable<T> call) {
    return Together.call(List.of(call)).get(0);
  }

  private PublishReceipt publish(String eventId) {
    return topics.publish(producer(), List.of(event(eventId, "1"))).get(0);
  }

  private void publishAtCommit(OutgoingEvent... events) {
    topics.publishAtCommit(producer(), List.of(events));
  }

  /** Returns the ids of all events. */
  private List<String> read() {
    return topics.read(reader(), topic, EventQuery.first()).events().stream()
        .map(PublishedEvent::eventId)
        .toList();
  }

  private OutgoingEvent event(String eventId, String payload) {
    return OutgoingEvent.of(topic, eventId, "order.placed", null, payload);
  }

  private Caller producer() {
    return new Caller(fixture.getProperty("producer"));
  }

  private Caller reader() {
    return new Caller(fixture.getProperty("reader"));
  }
}
