package io.restante;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.inbox.InboxPurgeReport;
import io.restante.mailbox.Acknowledgements;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.Retention;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.ParkedHead;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.RetryJitter;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The deprecated members give the results that programs of format 1 expect. */
@SuppressWarnings("deprecation")
class DeprecatedMembersTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void sealedMeansEncrypted(boolean encrypted) {
    MailboxSettings settings =
        new MailboxSettings(Retention.TIMED, null, 1, 1_024, 1, Acknowledgements.NONE, encrypted);

    assertThat(settings.sealed()).isEqualTo(encrypted);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void driftedMeansInconsistent(boolean inconsistent) {
    QueueState state =
        new QueueState(
            QueueAddress.of("q"), QueuePolicy.DEFAULT, !inconsistent, inconsistent, null, null);

    assertThat(state.drifted()).isEqualTo(inconsistent);
  }

  @ParameterizedTest
  @CsvSource({"2,1,100", "2,2,200", "2,4,800", "2,5,1000", "1e300,1000,1000", "0.01,500,1"})
  void theDelayGrowsWithinItsLimitsAndHasNoJitter(double factor, int attempts, long millis) {
    assertThat(policy(factor, RetryJitter.FULL).delay(attempts)).hasMillis(millis);
  }

  @Test
  void aDrawnDelayIsRandomOnlyWithJitter() {
    Random random = new Random(1);
    QueuePolicy full = policy(2, RetryJitter.FULL);

    assertThat(policy(2, RetryJitter.NONE).drawDelay(2, random)).hasMillis(200);
    assertThat(IntStream.range(0, 10_000).mapToObj(i -> full.drawDelay(2, random)).distinct())
        .hasSize(200)
        .contains(Duration.ofMillis(1), Duration.ofMillis(200));
  }

  @Test
  void aReceiptWithThreeValuesIsNoDuplicate() {
    assertThat(new EnqueueReceipt("m", MessageState.READY, Instant.EPOCH))
        .isEqualTo(new EnqueueReceipt("m", MessageState.READY, Instant.EPOCH, false));
  }

  @Test
  void aReportWithThreeNumbersHasNoAbandonedMessages() {
    InboxPurgeReport report = new InboxPurgeReport(1, 2, 3);

    assertThat(report.completed()).isEqualTo(1);
    assertThat(report.incomplete()).isEqualTo(2);
    assertThat(report.dead()).isEqualTo(3);
    assertThat(report.abandoned()).isZero();
  }

  private static QueuePolicy policy(double factor, RetryJitter jitter) {
    return new QueuePolicy(
        5,
        1,
        1,
        1,
        1,
        1,
        100,
        1_000,
        factor,
        jitter,
        null,
        null,
        QueueOrdering.COMPETING,
        ParkedHead.CONTINUE,
        1);
  }
}
