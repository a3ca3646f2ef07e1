package io.restante.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.apache.hc.core5.http.message.BasicHttpResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "120|PT2M",
        "Mon, 28 Dec 2026 10:00:30 GMT|PT30S",
        "Monday, 28-Dec-26 10:00:30 GMT|PT30S",
        "Mon Dec 28 10:00:30 2026|PT30S",
        "Mon, 28 Dec 2026 11:00:30 +0100|PT30S",
        "Sun Nov  6 08:49:37 1994|PT0S",
        "86400|PT1H",
        "99999999999999999999|PT1H",
        "soon|",
        "-1|",
        "1.5|"
      })
  void secondsAndDatesAreRead(String header, Duration wait) {
    BasicHttpResponse answer = new BasicHttpResponse(503);
    answer.setHeader("Date", "Mon, 28 Dec 2026 10:00:00 GMT");
    answer.setHeader("Retry-After", header);

    assertThat(RetryAfter.of(answer, Instant.EPOCH)).isEqualTo(wait);

    answer.removeHeaders("Date");
    assertThat(RetryAfter.of(answer, Instant.parse("2026-12-28T10:00:00Z"))).isEqualTo(wait);
  }
}
