package io.restante.test.contract;

import static io.restante.test.fixture.RestLeases.acks;
import static io.restante.test.fixture.RestLeases.results;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.Lease;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules of leases that queues and groups share.
 *
 * @param <R> the kind of the resource
 * @param <D> its deliveries
 */
public abstract class LeaseContract<R extends RestLeases<R, D>, D extends Lease> {

  protected final TestDomain domain = TestDomain.newDomain();
  private R source;

  /** Creates a resource with the default settings. */
  protected abstract R create();

  /** Stores messages or events, so that the resource delivers them in this order. */
  protected abstract void send(R to, String... ids);

  /** Returns the field of a receive that limits the number of deliveries. */
  protected abstract String limitField();

  /** Returns a grant to consume from all resources of this kind. */
  protected abstract TestDomain.Grant consumeAll();

  /** Returns the number of messages or events that were leased and are not finished. */
  protected abstract long unfinished(R of);

  /** Returns the state of the first message or event. Its id is {@code m1}. */
  protected abstract String stateOfFirst(R of);

  /** Fails unless the first message or event is acknowledged. */
  protected abstract void requireFirstAcknowledged(R of);

  /** Fails unless the counters match the rows. */
  protected abstract void requireConsistent(R resource);

  @BeforeEach
  void createSource() {
    source = create();
  }

  @AfterEach
  void resetClockAndCheckCounters() {
    TestServer.resetClock();
    requireConsistent(source);
  }

  @ParameterizedTest
  @CsvSource({
    "limit, 0",
    "limit, 101",
    "maxBytes, 0",
    "maxBytes, 16777217",
    "leaseSeconds, 0",
    "leaseSeconds, 301",
    "waitSeconds, -1",
    "waitSeconds, 26",
    "requestId, 'not an id'"
  })
  void invalidFieldIsRefusedAndNothingIsLeased(String name, String bad) {
    send(source, "m1");
    String field = name.equals("limit") ? limitField() : name;
    Object value = field.equals("requestId") ? bad : Integer.valueOf(bad);

    Refusals.requireInvalid(source.receive(Map.of(field, value)), field);

    assertThat(source.take().attempt()).isEqualTo(1);
  }

  @Test
  void unknownFieldAndIdempotencyKeyAreRefused() {
    Refusals.require(source.receive(Map.of("colour", 1)), 400, "VALIDATION_FAILED");
    Refusals.requireInvalid(
        source.as(domain.admin().withKey("k1")).receive(Map.of()), "Idempotency-Key");
  }

  @Test
  void waitingConsumerGetsAnEmptyAnswerAfterWaitSeconds() {
    long begun = System.nanoTime();

    assertThat(receive(Map.of("waitSeconds", 1))).isEmpty();

    assertThat(Duration.ofNanos(System.nanoTime() - begun))
        .isBetween(Duration.ofMillis(950), Duration.ofSeconds(20));
  }

  @Test
  void emptyAnswerIsNotStoredForItsRequestId() {
    assertThat(receive(Map.of("requestId", "r1"))).isEmpty();
    send(source, "m1");

    assertThat(source.take(Map.of("requestId", "r1")).id()).isEqualTo("m1");
  }

  @Test
  void eachAcknowledgementOfAReceiveHasItsOwnResult() {
    send(source, "m1", "m2");
    D first = source.take();
    source.result("release", first);
    D again = source.take();

    Reply reply = source.receive(Map.of("ack", List.of(first.token(), "wrong", again.token())));

    assertThat(acks(reply)).containsExactly("STALE_LEASE", "TOKEN_INVALID", "ACKED");
    assertThat(reply.json().path("acks").get(1).path("detail").asText()).isNotBlank();
    assertThat(source.deliveriesOf(reply)).extracting(Lease::id).containsExactly("m2");
    requireFirstAcknowledged(source);
  }

  @Test
  void receiveAcknowledgesAtMostAHundredTokens() {
    Refusals.requireInvalid(source.receive(Map.of("ack", Collections.nCopies(101, "a"))), "ack");
  }

  @Test
  void pausedResourceAcknowledgesButDeliversNothing() {
    send(source, "m1", "m2");
    D leased = source.take();
    assertThat(source.pause().expect(200).json().path("paused").asBoolean()).isTrue();

    Reply reply = source.receive(Map.of("ack", List.of(leased.token())));

    assertThat(reply.expect(409).code()).isEqualTo("DISPATCH_PAUSED");
    assertThat(reply.header("Retry-After")).isPresent();
    assertThat(acks(reply)).containsExactly("ACKED");
    requireFirstAcknowledged(source);
    assertThat(source.resume().expect(200).json().path("paused").asBoolean(true)).isFalse();
    assertThat(source.take().id()).isEqualTo("m2");
  }

  @Test
  void resultOfASettlementIsTheNewState() {
    send(source, "m1", "m2", "m3", "m4");
    List<D> leased = receive(Map.of(limitField(), 4));

    assertThat(source.result("ack", leased.get(0))).isEqualTo("ACKED");
    assertThat(source.result("nack", leased.get(1))).isEqualTo("SCHEDULED");
    assertThat(source.result("renew", leased.get(2))).isEqualTo("LEASED");
    assertThat(source.result("release", leased.get(3))).isEqualTo("READY");

    assertThat(results(source.settle("ack", leased.get(0), leased.get(2))))
        .containsExactly("STALE_LEASE", "ACKED");
    assertThat(unfinished(source)).isEqualTo(2);
  }

  @Test
  void releasedDeliveryDoesNotCountAsAnAttempt() {
    source.put(Map.of("maxAttempts", 1)).expect(200);
    send(source, "m1");
    for (int i = 0; i < 4; i++) {
      D leased = source.take();
      assertThat(leased.attempt()).isEqualTo(1);
      assertThat(source.result("release", leased)).isEqualTo("READY");
    }
  }

  @Test
  void renewedLeaseLastsLongerWithinTheLimitOfTheSettings() {
    send(source, "m1");
    D leased = source.take(Map.of("leaseSeconds", 10));

    assertThat(source.result("renew", leased, Map.of("leaseSeconds", 301)))
        .isEqualTo("VALIDATION_FAILED");
    assertThat(source.result("renew", leased, Map.of("leaseSeconds", 300))).isEqualTo("LEASED");
    TestServer.advanceClock(Duration.ofMinutes(4));

    assertThat(receive(Map.of())).isEmpty();
    assertThat(source.result("ack", leased)).isEqualTo("ACKED");
  }

  @Test
  void malformedItemDoesNotAffectTheOthers() {
    send(source, "m1");
    D leased = source.take();

    assertThat(results(source.settle("ack", List.of("", leased.token()), Map.of())))
        .containsExactly("VALIDATION_FAILED", "ACKED");
    List<String> tokens = List.of(leased.token(), "x");
    assertThat(results(source.settle("ack", tokens, Map.of("colour", 1))))
        .containsOnly("VALIDATION_FAILED");
    assertThat(results(source.settle("renew", tokens, Map.of("final", true))))
        .containsOnly("VALIDATION_FAILED");
    assertThat(results(source.settle("nack", tokens, Map.of("reason", 17))))
        .containsOnly("VALIDATION_FAILED");
    assertThat(results(source.settle("nack", List.of("x"), Map.of())))
        .containsExactly("TOKEN_INVALID");
    Refusals.requireInvalid(source.settle("ack", Collections.nCopies(101, "x"), Map.of()), "items");
  }

  @Test
  void repeatedIdempotencyKeyReturnsTheFirstAnswer() {
    send(source, "m1");
    D leased = source.take();
    R retried = source.as(domain.admin().withKey(TestDomain.unique("key")));

    Reply first = retried.settle("ack", leased).expect(200);
    Reply second = retried.settle("ack", leased).expect(200);

    assertThat(results(first)).containsExactly("ACKED");
    assertThat(second.text()).isEqualTo(first.text());
    assertThat(second.header("Idempotency-Replayed")).hasValue("true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ack", "nack", "renew", "release"})
  void tokenOfAnEarlierLeaseIsStale(String how) {
    send(source, "m1");
    D late = source.take(Map.of("leaseSeconds", 1));
    TestServer.advanceClock(Duration.ofSeconds(2));
    D present = source.take();
    assertThat(present.attempt()).isEqualTo(2);
    assertThat(present.fence()).isGreaterThan(late.fence());

    assertThat(source.result(how, late)).isEqualTo("STALE_LEASE");

    assertThat(stateOfFirst(source)).isEqualTo("LEASED");
    assertThat(receive(Map.of())).isEmpty();
    assertThat(source.result("ack", present)).isEqualTo("ACKED");
    assertThat(source.result(how, present)).isEqualTo("STALE_LEASE");
    requireFirstAcknowledged(source);
    assertThat(unfinished(source)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ack", "nack", "renew", "release"})
  void tokenIsRefusedAfterItsLeaseHasExpired(String how) {
    send(source, "m1");
    D late = source.take(Map.of("leaseSeconds", 1));
    TestServer.advanceClock(Duration.ofSeconds(2));

    assertThat(source.result(how, late)).isIn("LEASE_EXPIRED", "STALE_LEASE");

    assertThat(source.take().attempt()).as("attempt after a late settlement").isEqualTo(2);
  }

  /** The other resource has a lease with the same id and fence. */
  @Test
  void tokenIsValidOnlyForItsResourceAndPrincipal() {
    R other = create();
    send(source, "m1");
    send(other, "m1");
    D leased = source.take();
    other.take();
    TestPrincipal consumer = domain.principal(consumeAll());
    String token = leased.token();
    List<String> forged =
        List.of(changed(token, token.length() / 2), changed(token, token.length() - 5));

    assertThat(other.result("ack", leased)).isEqualTo("TOKEN_INVALID");
    assertThat(source.as(consumer).result("ack", leased)).isEqualTo("TOKEN_INVALID");
    assertThat(results(source.settle("ack", forged, Map.of())))
        .containsExactly("TOKEN_INVALID", "TOKEN_INVALID");

    assertThat(source.result("ack", leased)).isEqualTo("ACKED");
    assertThat(source.result("ack", leased)).isEqualTo("STALE_LEASE");
    assertThat(unfinished(other)).isEqualTo(1);
  }

  private List<D> receive(Map<String, ?> fields) {
    return source.deliveriesOf(source.receive(fields));
  }

  private static String changed(String token, int index) {
    char other = token.charAt(index) == 'A' ? 'B' : 'A';
    return token.substring(0, index) + other + token.substring(index + 1);
  }
}
