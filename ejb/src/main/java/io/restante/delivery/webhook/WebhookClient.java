package io.restante.delivery.webhook;

import io.restante.platform.http.CheckedAddressClient;
import io.restante.platform.http.TimeoutScheduler;
import io.restante.platform.time.Deadline;
import java.io.Closeable;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.StringEntity;

/** Sends the HTTP requests of webhook calls, to addresses that were checked before. */
final class WebhookClient implements Closeable {
  /** The time limit for the whole call. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  private final CheckedAddressClient http;

  /**
   * @param timeouts aborts calls that take too long
   */
  WebhookClient(TimeoutScheduler timeouts, Clock clock) {
    this.http = new CheckedAddressClient(timeouts, clock, CALL_TIMEOUT);
  }

  /**
   * Calls a receiver once.
   *
   * @param addresses the checked addresses of the host, at least one
   * @param timestamp the time in seconds, which is also signed
   */
  WebhookOutcome post(
      WebhookTarget target,
      List<InetAddress> addresses,
      String body,
      long timestamp,
      long eventId) {
    CheckedAddressClient.Result result =
        http.post(
            target.url().at(addresses),
            () -> request(target, body, timestamp, eventId),
            Deadline.in(CALL_TIMEOUT));
    return result.failure() == null
        ? WebhookOutcome.ofStatus(result.status(), result.retryAfter())
        : WebhookOutcome.unreachable(result.failure().name());
  }

  private static HttpPost request(WebhookTarget target, String body, long timestamp, long eventId) {
    HttpPost request = target.url().newPost();
    request.setHeader("Restante-Event", target.secret().event(eventId));
    request.setHeader("Restante-Timestamp", timestamp);
    request.setHeader("Restante-Signature", target.secret().sign(timestamp, body));
    request.setEntity(new StringEntity(body, ContentType.APPLICATION_JSON));
    return request;
  }

  @Override
  public void close() {
    http.close();
  }
}
