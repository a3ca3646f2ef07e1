package io.restante.platform.http;

import io.restante.platform.time.Deadline;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;

/**
 * Sends requests to URLs that callers have chosen. It connects only to addresses that were checked
 * before. This is also true if it uses a connection again, because the pool finds connections by
 * host and address. It resolves no names, follows no redirects and uses no proxy.
 */
public final class CheckedAddressClient implements Closeable {
  private static final int MAX_ADDRESSES = 8;
  private static final int MAX_BYTES = 4 << 10;

  /** The body of an answer is read only to keep its connection, which is worth no long wait. */
  private static final Duration BODY_TIMEOUT = Duration.ofMillis(250);

  private final TimeoutScheduler timeouts;
  private final Clock clock;
  private final BoundedHttpClient http;

  /**
   * The result of a call.
   *
   * @param status 0 after a failure
   * @param retryAfter the wait that the answer asks for, or null
   * @param failure why there is no answer, or null
   */
  public record Result(int status, Duration retryAfter, HttpFailure failure) {}

  /**
   * @param timeouts aborts calls that take too long
   * @param longest the greatest time limit of a call
   */
  public CheckedAddressClient(TimeoutScheduler timeouts, Clock clock, Duration longest) {
    this.timeouts = timeouts;
    this.clock = clock;
    this.http =
        new BoundedHttpClient(
            new NoResolver(), DefaultClientTlsStrategy.createDefault(), longest, timeouts);
  }

  /**
   * Calls a server once. If an address accepts no connection, tries the next one.
   *
   * @param addresses the host at its checked addresses, at least one
   * @param requests returns a new request with a body each time
   * @param deadline the end of the whole call
   */
  public Result post(List<HttpHost> addresses, Supplier<HttpPost> requests, Deadline deadline) {
    Result result = null;
    for (HttpHost address : addresses.subList(0, Math.min(MAX_ADDRESSES, addresses.size()))) {
      result = send(address, requests, deadline);
      if (result.failure() != HttpFailure.CONNECT_FAILED || deadline.isOver()) {
        return result;
      }
    }
    return result;
  }

  private Result send(HttpHost target, Supplier<HttpPost> requests, Deadline deadline) {
    try {
      return http.send(
          target,
          requests,
          deadline,
          (answer, abort) -> {
            discard(answer.getEntity(), abort);
            return new Result(answer.getCode(), RetryAfter.of(answer, clock.instant()), null);
          });
    } catch (CallFailedException e) {
      return new Result(0, null, e.failure());
    }
  }

  /** Reads a short body to its end, so that the connection can be used again. */
  private void discard(HttpEntity body, Runnable abort) {
    if (body == null) {
      return;
    }
    Future<?> limit = timeouts.set(abort, BODY_TIMEOUT);
    try {
      body.getContent().readNBytes(MAX_BYTES);
    } catch (IOException | IllegalStateException broken) {
      // The status decides, whatever happens to the body.
      abort.run();
    } finally {
      limit.cancel(false);
    }
  }

  /** Ends all calls at once. */
  @Override
  public void close() {
    http.close();
  }

  /** Resolves no names, because each target has its checked address. */
  private static final class NoResolver implements DnsResolver {
    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
      throw new UnknownHostException("These calls use only checked addresses.");
    }

    @Override
    public String resolveCanonicalHostname(String host) throws UnknownHostException {
      throw new UnknownHostException("These calls use only checked addresses.");
    }
  }
}
