package io.restante.delivery.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.platform.backoff.BackOff;
import io.restante.platform.backoff.SendReport;
import java.time.Instant;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendResultTest {
  @ParameterizedTest
  @CsvSource({"100, 10", "1, 30"})
  void batchesThatAreParkedDelayTheNextOneByLessThanAMinute(int size, int batches) {
    SendReport report = SendResult.report(Collections.nCopies(size, SendResult.parked("CONFLICT")));
    BackOff backOff = BackOff.NEW;
    Instant now = Instant.EPOCH;

    for (int i = 0; i < batches; i++) {
      backOff = backOff.after(report, backOff.revision(), now);
      now = backOff.nextAt();
    }

    assertThat(now).isBefore(Instant.EPOCH.plusSeconds(45));
  }
}
