package io.restante.http;

import java.time.Duration;
import java.time.Instant;
import org.apache.hc.client5.http.utils.DateUtils;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;

/** The header {@code Retry-After} of an answer. */
public final class RetryAfter {
  private RetryAfter() {}

  /**
   * Returns the wait, or null if the answer has no valid one. A date counts from the header {@code
   * Date}, so that the clocks of the two machines need not agree.
   */
  public static Duration of(HttpResponse answer) {
    Header header = answer.getFirstHeader("Retry-After");
    if (header != null && header.getValue().matches("[0-9]{1,18}")) {
      return Duration.ofSeconds(Long.parseLong(header.getValue()));
    }
    Instant until = DateUtils.parseStandardDate(answer, "Retry-After");
    Instant now = DateUtils.parseStandardDate(answer, "Date");
    return until == null || now == null ? null : Duration.between(now, until);
  }
}
