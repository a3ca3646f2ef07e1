package io.restante.client.http;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TransferSizeTest {
  private final TransferSize size = new TransferSize(8, 100);

  @Test
  void growsInStepsUpToItsMaximum() {
    size.transferred(8, ofMillis(10));
    assertThat(size.next()).isEqualTo(32);
    size.transferred(32, ofMillis(10));
    assertThat(size.next()).isEqualTo(100);
  }

  @Test
  void smallTransfersDoNotChangeIt() {
    size.transferred(1, ofMillis(10));
    size.transferred(1, ofSeconds(4));
    assertThat(size.next()).isEqualTo(8);
  }

  @Test
  void shrinksToFiveSecondsButNeverToNothing() {
    size.transferred(8, ofSeconds(20));
    assertThat(size.next()).isEqualTo(2);
    size.failed();
    assertThat(size.next()).isOne();
  }
}
