package io.restante.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.apache.hc.core5.http.message.BasicHttpResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"120|PT2M", "Mon, 28 Dec 2026 10:00:30 GMT|PT30S", "soon|", "-1|", "1.5|"})
  void secondsAndDatesAreRead(String header, Duration wait) {
    BasicHttpResponse answer = new BasicHttpResponse(503);
    answer.setHeader("Date", "Mon, 28 Dec 2026 10:00:00 GMT");
    answer.setHeader("Retry-After", header);

    assertThat(RetryAfter.of(answer)).isEqualTo(wait);
  }
}
