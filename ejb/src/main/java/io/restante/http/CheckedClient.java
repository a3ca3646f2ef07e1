package io.restante.http;

import io.restante.time.Deadline;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.io.CloseMode;

/**
 * Sends requests to URLs that callers have chosen. It connects only to addresses that were checked
 * before. This is also true if it uses a connection again, because the pool finds connections by
 * host and address. It resolves no names, follows no redirects and uses no proxy.
 */
public final class CheckedClient implements Closeable {
  private static final int MAX_ADDRESSES = 2;
  private static final int MAX_BYTES = 4 << 10;

  private final Alarm alarm;
  private final CloseableHttpClient http;

  /** Runs a task after a delay, unless it is cancelled. */
  public interface Alarm {
    Future<?> set(Runnable task, Duration delay);
  }

  /**
   * The result of a call.
   *
   * @param status 0 after a failure
   * @param retryAfter the wait that the answer asks for, or null
   * @param failure why there is no answer, or null
   * @param sent false if the server cannot have got the body
   */
  public record Result(int status, Duration retryAfter, HttpFailure failure, boolean sent) {}

  /**
   * @param alarm aborts calls that take too long
   * @param longest the greatest time limit of a call
   */
  public CheckedClient(Alarm alarm, Duration longest) {
    this.alarm = alarm;
    this.http =
        BoundedHttp.client(
            PoolingHttpClientConnectionManagerBuilder.create().setDnsResolver(new NoResolver()),
            longest);
  }

  /**
   * Calls a server once. If the first address accepts no connection, tries the second one.
   *
   * @param addresses the host at its checked addresses, at least one
   * @param requests returns a new request with a body for each address
   * @param deadline the end of the whole call
   */
  public Result post(List<HttpHost> addresses, Supplier<HttpPost> requests, Deadline deadline) {
    Result result = null;
    for (HttpHost address : addresses.subList(0, Math.min(MAX_ADDRESSES, addresses.size()))) {
      result = send(address, requests.get(), deadline);
      if (result.failure() != HttpFailure.CONNECT_FAILED || deadline.isOver()) {
        return result;
      }
    }
    return result;
  }

  private Result send(HttpHost target, HttpPost request, Deadline deadline) {
    WatchedBody body = new WatchedBody(request.getEntity());
    request.setEntity(body);
    Future<?> limit = alarm.set(request::abort, Duration.ofMillis(deadline.millis()));
    try {
      ClassicHttpResponse response = http.executeOpen(target, request, null);
      discard(response, request);
      return new Result(response.getCode(), RetryAfter.of(response), null, true);
    } catch (IOException e) {
      return new Result(0, null, HttpFailure.of(e, request.isAborted()), body.isBegun());
    } catch (IllegalStateException closed) {
      return new Result(0, null, HttpFailure.CONNECTION_FAILED, body.isBegun());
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

  /** Ends all calls at once. A graceful close would wait for the receivers. */
  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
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
