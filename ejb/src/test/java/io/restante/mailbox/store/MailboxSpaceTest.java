package io.restante.mailbox.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailboxSpaceTest {
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2", "10, 9", "15, 14", "1000, 900"})
  void ninetyPercentOfTheEnvelopesAreNear(long limit, long first) {
    assertThat(new MailboxSpace(first - 1, 0).isNear(limit, null, 1)).isFalse();
    assertThat(new MailboxSpace(first, 0).isNear(limit, null, 1)).isTrue();
    assertThat(new MailboxSpace(limit + 1, 0).isNear(limit, null, 1)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1000, 10, 900", "1000, 300, 701", "1000, 65536, 501", "1, 65536, 1"})
  void bytesAreAlsoNearIfALargeEnvelopeWouldNotFit(long limit, long largest, long first) {
    assertThat(new MailboxSpace(1, first - 1).isNear(null, limit, largest)).isFalse();
    assertThat(new MailboxSpace(1, first).isNear(null, limit, largest)).isTrue();
  }
}
