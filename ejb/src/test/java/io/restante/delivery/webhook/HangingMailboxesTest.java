package io.restante.delivery.webhook;

import static io.restante.delivery.webhook.GatewayRig.HANGS;
import static io.restante.delivery.webhook.GatewayRig.QUICK;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.webhook.GatewayRig.Answer;
import io.restante.delivery.webhook.WebhookLanes.Result;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway that fails for some mailboxes, and answers at once for all others. */
class HangingMailboxesTest {
  /** The mailboxes below this id fail. */
  private static final long HEALTHY = 1_000;

  private final GatewayRig rig = new GatewayRig();

  @AfterEach
  void close() {
    rig.close();
  }

  @ParameterizedTest
  @CsvSource({
    "3, 4, NO_ANSWER, 10000",
    "8, 4, NO_ANSWER, 10000",
    "8, 2, NO_ANSWER, 10000",
    "90, 32, NO_ANSWER, 10000",
    "8, 4, NO_ANSWER, 5",
    "8, 4, ERROR, 5000"
  })
  void mailboxesThatFailAgainAndAgainDelayNoOther(
      int failing, int callsPerHost, Result result, int millis) {
    rig.setCallsPerHost(callsPerHost);
    submitToFailing(failing, new Answer(result, ofMillis(millis)));
    rig.pass(ofMinutes(2));

    for (int i = 0; i < 30; i++) {
      assertThat(rig.timeToWake(HEALTHY + i)).as("wake-up %d", i).isZero();
      // Short and long gaps, because an answer closes the breakers.
      rig.pass(ofSeconds(i % 2 == 0 ? 3 : 47));
      rig.submit(i % failing);
    }

    assertThat(rig.maxInFlight()).isLessThanOrEqualTo(callsPerHost);
    assertThat(rig.callsFor(failing - 1L)).hasSizeGreaterThan(2);
  }

  @Test
  void firstHangingCallsCauseNoPause() {
    submitToFailing(3, HANGS);
    rig.pass(ofMillis(10_100));

    assertThat(rig.timeToWake(HEALTHY)).isZero();
  }

  @Test
  void firstHangingCallsDelayOthersOnlyWhileTheyTakeAllThreads() {
    submitToFailing(8, HANGS);

    assertThat(rig.timeToWake(HEALTHY)).isEqualTo(ofSeconds(20));
    assertThat(rig.timeToWake(HEALTHY + 1)).isZero();
  }

  @Test
  void steadyMailForAHangingMailboxTakesOneThread() {
    rig.answer(mailbox -> mailbox < HEALTHY ? HANGS : QUICK);
    for (int i = 0; i < 10; i++) {
      rig.submit(1);
      rig.pass(ofMillis(100));
    }

    assertThat(rig.timeToWake(HEALTHY)).isZero();
    assertThat(rig.callsFor(1)).hasSize(1);
  }

  @Test
  void singleTimeoutDoesNotPutAMailboxBehindThoseThatAlwaysHang() {
    submitToFailing(8, HANGS);
    rig.pass(ofMinutes(5));
    rig.timeToWake(HEALTHY);
    rig.pass(ofSeconds(1));
    rig.answer(mailbox -> HANGS);
    rig.timeToWake(HEALTHY);

    rig.answer(mailbox -> mailbox < HEALTHY ? HANGS : QUICK);

    assertThat(rig.timeToCall(HEALTHY)).as("the timeout and the backoff").isLessThan(ofSeconds(12));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3, 4, 5, 6, 7})
  void eachMailboxThatWorksAgainGetsItsTurnAndReturnsToTheMainLane(long recovered) {
    submitToFailing(8, HANGS);
    rig.pass(ofMinutes(5));
    rig.answer(mailbox -> mailbox == recovered ? QUICK : HANGS);
    assertThat(rig.timeToCall(recovered)).isLessThan(ofMinutes(5));
    rig.pass(ofSeconds(5));

    assertThat(rig.timeToWake(recovered)).isZero();
  }

  @Test
  void backlogDoesNotStarveARetry() {
    rig.answer(mailbox -> new Answer(Result.NO_ANSWER, ofMillis(5)));
    rig.timeToWake(0);
    rig.answer(mailbox -> new Answer(Result.SUCCESS, ofMillis(200)));

    LongStream.range(HEALTHY, HEALTHY + 150).forEach(rig::submit);

    assertThat(rig.timeToCall(0)).isLessThan(ofSeconds(2));
  }

  @ParameterizedTest
  @CsvSource({"1, 5", "20, 5", "500, 5", "20, 10000", "500, 10000"})
  void hostThatIsDownGetsFewCallsAndAllAfterItsReturn(int mailboxes, int millis) {
    submitToFailing(mailboxes, new Answer(Result.NO_ANSWER, ofMillis(millis)));
    rig.pass(ofMinutes(2));
    int before = rig.calls();
    rig.pass(ofMinutes(5));
    assertThat(rig.calls() - before).as("a probe of each lane in ten seconds").isBetween(10, 90);

    rig.answer(mailbox -> QUICK);
    long[] failed = LongStream.range(0, mailboxes).map(id -> rig.callsFor(id).size()).toArray();
    rig.pass(ofMinutes(2));

    for (int id = 0; id < mailboxes; id++) {
      assertThat(rig.callsFor(id)).as("calls for %d", id).hasSize((int) failed[id] + 1);
    }
  }

  private void submitToFailing(int count, Answer answer) {
    rig.answer(mailbox -> mailbox < HEALTHY ? answer : QUICK);
    LongStream.range(0, count).forEach(rig::submit);
  }
}
