package io.restante.platform.http;

import io.restante.platform.time.Deadline;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.auth.BasicCredentialsProvider;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.DefaultHttpClientConnectionOperator;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.EndpointDetails;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.pool.PoolConcurrencyPolicy;
import org.apache.hc.core5.pool.PoolReusePolicy;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * Calls HTTP servers that may be hostile, with limits on the time and on the size of the response.
 * It follows no redirects and uses no proxy. It repeats a request only if a kept connection was
 * closed as the request arrived.
 */
public final class BoundedHttpClient implements Closeable {
  /** The time limit for a connection to one address. */
  private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(5);

  private static final TimeValue MAX_CONNECTION_AGE = TimeValue.ofMinutes(1);
  private static final TimeValue IDLE_TIMEOUT = TimeValue.ofSeconds(5);
  private static final int MAX_CONNECTIONS = 256;

  private final TimeoutScheduler timeouts;
  private final CloseableHttpClient keeping;

  /** Opens a new connection for each request. */
  private final CloseableHttpClient repeating;

  /** Reads an answer. Its connection is ended unless the body is read to its end. */
  public interface Reader<T> {
    /**
     * @param abort ends the connection, and so a read that waits
     */
    T read(ClassicHttpResponse answer, Runnable abort) throws IOException;
  }

  /**
   * @param longest the greatest time limit of a call
   * @param timeouts aborts calls that take too long
   */
  public BoundedHttpClient(
      DnsResolver names, TlsSocketStrategy tls, Duration longest, TimeoutScheduler timeouts) {
    this.timeouts = timeouts;
    keeping = client(pool(names, tls), longest).build();
    repeating =
        client(pool(names, tls), longest)
            .setConnectionReuseStrategy((request, answer, context) -> false)
            .build();
  }

  /**
   * Calls a server, and reads its answer.
   *
   * @param target null for the host of the request
   * @param requests returns a new request each time
   * @param deadline the end of the whole call
   */
  public <T> T send(
      HttpHost target,
      Supplier<? extends HttpUriRequestBase> requests,
      Deadline deadline,
      Reader<T> reader)
      throws CallFailedException {
    try (Exchange first = new Exchange(requests.get(), deadline)) {
      if (first.begin(keeping, target)) {
        return first.read(reader);
      }
    }
    try (Exchange second = new Exchange(requests.get(), deadline)) {
      second.begin(repeating, target);
      return second.read(reader);
    } catch (CallFailedException e) {
      // The server may have got the first request.
      throw new CallFailedException(e.failure(), true, e);
    }
  }

  /** Reads the body of an answer. Fails if it is longer than the limit. */
  public static byte[] body(ClassicHttpResponse answer, int maxBytes) throws IOException {
    HttpEntity entity = answer.getEntity();
    byte[] bytes = entity == null ? new byte[0] : entity.getContent().readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes) {
      throw new MessageConstraintException("The answer is too large.");
    }
    return bytes;
  }

  /** Ends all calls at once. A graceful close would wait for the servers. */
  @Override
  public void close() {
    keeping.close(CloseMode.IMMEDIATE);
    repeating.close(CloseMode.IMMEDIATE);
  }

  /** One request on one connection. */
  private final class Exchange implements AutoCloseable {
    private final HttpClientContext context = HttpClientContext.create();
    private final HttpUriRequestBase request;
    private final Future<?> limit;
    private ClassicHttpResponse answer;

    Exchange(HttpUriRequestBase request, Deadline deadline) {
      this.request = request;
      limit = timeouts.set(request::abort, Duration.ofMillis(deadline.millis()));
    }

    /** Reads the head of the answer. Returns false if the server has closed a kept connection. */
    boolean begin(CloseableHttpClient http, HttpHost target) throws CallFailedException {
      try {
        answer = http.executeOpen(target, request, context);
        // Some servers send this status as they close an idle connection.
        return answer.getCode() != HttpStatus.SC_REQUEST_TIMEOUT || answersOfConnection() == 1;
      } catch (IOException | IllegalStateException e) {
        boolean closed = e instanceof NoHttpResponseException || e instanceof SocketException;
        if (closed && !request.isAborted() && answersOfConnection() > 0) {
          return false;
        }
        throw failed(e);
      }
    }

    <T> T read(Reader<T> reader) throws CallFailedException {
      try {
        return reader.read(answer, request::abort);
      } catch (IOException | IllegalStateException e) {
        throw failed(e);
      }
    }

    /**
     * Ends the connection, unless the end of the body has returned it to the pool. Closing the
     * answer would read the rest of it.
     */
    @Override
    public void close() {
      limit.cancel(false);
      request.abort();
    }

    private long answersOfConnection() {
      EndpointDetails connection = context.getEndpointDetails();
      return connection == null ? 0 : connection.getResponseCount();
    }

    private CallFailedException failed(Exception cause) {
      boolean connected = context.getEndpointDetails() != null;
      return new CallFailedException(
          HttpFailure.of(cause, connected, request.isAborted()), connected, cause);
    }
  }

  private static PoolingHttpClientConnectionManager pool(DnsResolver names, TlsSocketStrategy tls) {
    PoolingHttpClientConnectionManager pool =
        new PoolingHttpClientConnectionManager(
            new DefaultHttpClientConnectionOperator(
                proxy -> new EarlyResponseSocket(),
                null,
                names,
                scheme -> URIScheme.HTTPS.same(scheme) ? tls : null),
            PoolConcurrencyPolicy.STRICT,
            PoolReusePolicy.LIFO,
            null,
            null,
            ManagedHttpClientConnectionFactory.builder()
                .http1Config(
                    Http1Config.custom().setMaxLineLength(LenientResponseParser.MAX_BYTES).build())
                .responseParserFactory(config -> new LenientResponseParser())
                .build());
    pool.setMaxTotal(MAX_CONNECTIONS);
    pool.setDefaultMaxPerRoute(MAX_CONNECTIONS);
    return pool;
  }

  private static HttpClientBuilder client(PoolingHttpClientConnectionManager pool, Duration limit) {
    pool.setDefaultConnectionConfig(
        ConnectionConfig.custom()
            .setConnectTimeout(CONNECT_TIMEOUT)
            .setSocketTimeout(Timeout.of(limit))
            .setTimeToLive(MAX_CONNECTION_AGE)
            .setValidateAfterInactivity(TimeValue.ofMilliseconds(0))
            .build());
    return HttpClients.custom()
        .setConnectionManager(pool)
        // The defaults are the proxy and the credentials of the JVM, which applications can set.
        .setRoutePlanner(new DefaultRoutePlanner(null))
        .setDefaultCredentialsProvider(new BasicCredentialsProvider())
        .setDefaultRequestConfig(
            RequestConfig.custom()
                .setConnectionRequestTimeout(Timeout.of(limit))
                .setResponseTimeout(Timeout.of(limit))
                .setDefaultKeepAlive(IDLE_TIMEOUT.getDuration(), IDLE_TIMEOUT.getTimeUnit())
                .setProtocolUpgradeEnabled(false)
                .build())
        .setUserAgent("Restante")
        .disableRedirectHandling()
        .disableAutomaticRetries()
        .disableCookieManagement()
        .disableAuthCaching()
        .disableContentCompression()
        .disableConnectionState();
  }
}
