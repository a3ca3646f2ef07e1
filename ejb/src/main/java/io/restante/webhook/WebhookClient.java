package io.restante.webhook;

import io.restante.http.BoundedHttp;
import io.restante.http.HttpFailure;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.net.URIAuthority;

/**
 * Sends the HTTP requests of webhook calls. It connects only to addresses that were checked before.
 * This is also true if it uses a connection again, because the pool finds connections by host and
 * address. It resolves no names, follows no redirects and uses no proxy.
 */
final class WebhookClient implements Closeable {

  /** The time limit for the whole call. */
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private static final int MAX_ADDRESSES = 2;
  private static final int MAX_BYTES = 4 << 10;

  private final Alarm alarm;
  private final CloseableHttpClient http;

  /**
   * @param alarm aborts calls that take too long
   */
  WebhookClient(Alarm alarm) {
    this.alarm = alarm;
    this.http =
        BoundedHttp.client(
            PoolingHttpClientConnectionManagerBuilder.create().setDnsResolver(new NoResolver()),
            LIMIT);
  }

  /** Runs a task after a delay, unless it is cancelled. */
  interface Alarm {
    Future<?> set(Runnable task, Duration delay);
  }

  /**
   * Calls a receiver once. If the first address accepts no connection, tries the second one.
   *
   * @param addresses the checked addresses of the host, at least one
   * @param timestamp the time in seconds, which is also signed
   */
  WebhookOutcome post(
      WebhookTarget target,
      List<InetAddress> addresses,
      String mailbox,
      long timestamp,
      long eventId) {
    String body = "{\"mailbox\":\"" + mailbox + "\"}";
    WebhookOutcome outcome = null;
    for (InetAddress address : addresses.subList(0, Math.min(MAX_ADDRESSES, addresses.size()))) {
      HttpPost request = request(target, body, timestamp, eventId);
      outcome = send(target(target.url(), address), request);
      if (!HttpFailure.CONNECT_FAILED.name().equals(outcome.code())) {
        return outcome;
      }
    }
    return outcome;
  }

  private WebhookOutcome send(HttpHost target, HttpPost request) {
    Future<?> limit = alarm.set(request::abort, LIMIT);
    try {
      ClassicHttpResponse response = http.executeOpen(target, request, null);
      discard(response, request);
      return WebhookOutcome.ofStatus(response.getCode());
    } catch (IOException e) {
      return WebhookOutcome.unreachable(HttpFailure.of(e, request.isAborted()).name());
    } finally {
      limit.cancel(false);
    }
  }

  /**
   * Reads a short answer to its end, so that the connection can be used again. For a longer answer,
   * ends the connection, because closing the response would read the rest.
   */
  private static void discard(ClassicHttpResponse response, HttpPost request) throws IOException {
    HttpEntity answer = response.getEntity();
    if (answer != null && answer.getContent().readNBytes(MAX_BYTES).length == MAX_BYTES) {
      request.abort();
    } else {
      response.close();
    }
  }

  private static HttpHost target(WebhookUrl url, InetAddress address) {
    return new HttpHost(url.scheme(), address, url.host(), url.effectivePort());
  }

  private static HttpPost request(WebhookTarget target, String body, long timestamp, long eventId) {
    WebhookUrl url = target.url();
    HttpPost request = new HttpPost(url.target());
    request.setScheme(url.scheme());
    request.setAuthority(new URIAuthority(url.host(), url.port()));
    request.setHeader("Restante-Event", target.secret().event(eventId));
    request.setHeader("Restante-Timestamp", timestamp);
    request.setHeader("Restante-Signature", target.secret().sign(timestamp, body));
    request.setEntity(new StringEntity(body, ContentType.APPLICATION_JSON));
    return request;
  }

  /** Ends all calls at once. A graceful close would wait for the receivers. */
  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
  }

  /** Resolves no names, because each target has its checked address. */
  private static final class NoResolver implements DnsResolver {
    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
      throw new UnknownHostException("Webhook calls use only checked addresses.");
    }

    @Override
    public String resolveCanonicalHostname(String host) throws UnknownHostException {
      throw new UnknownHostException("Webhook calls use only checked addresses.");
    }
  }
}
