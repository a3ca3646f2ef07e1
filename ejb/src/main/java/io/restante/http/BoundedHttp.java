package io.restante.http;

import java.time.Duration;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * The factory of HTTP clients for servers that may be hostile. They follow no redirects, use no
 * proxy and repeat no request.
 */
public final class BoundedHttp {
  /** The time limit for a connection to one address. */
  private static final Timeout CONNECT = Timeout.ofSeconds(5);

  private static final TimeValue OLDEST_CONNECTION = TimeValue.ofMinutes(1);
  private static final TimeValue UNUSED_CONNECTION = TimeValue.ofSeconds(5);
  private static final int CONNECTIONS = 256;

  /**
   * The head of an answer may have up to 64 lines of 4 KiB, which is 64 MiB for all connections. If
   * it is longer, the call fails.
   */
  private static final Http1Config ANSWERS =
      Http1Config.custom().setMaxHeaderCount(64).setMaxLineLength(4 << 10).build();

  private BoundedHttp() {}

  /**
   * Returns a new client.
   *
   * @param limit the longest wait for data. The caller limits the time of the whole call
   */
  public static CloseableHttpClient client(
      PoolingHttpClientConnectionManagerBuilder pool, Duration limit) {
    return HttpClients.custom()
        .setConnectionManager(
            pool.setConnectionFactory(
                    ManagedHttpClientConnectionFactory.builder().http1Config(ANSWERS).build())
                .setMaxConnTotal(CONNECTIONS)
                .setMaxConnPerRoute(CONNECTIONS)
                .setDefaultConnectionConfig(
                    ConnectionConfig.custom()
                        .setConnectTimeout(CONNECT)
                        .setSocketTimeout(Timeout.of(limit))
                        .setTimeToLive(OLDEST_CONNECTION)
                        .setValidateAfterInactivity(TimeValue.ofMilliseconds(0))
                        .build())
                .build())
        .setDefaultRequestConfig(
            RequestConfig.custom()
                .setConnectionRequestTimeout(Timeout.of(limit))
                .setResponseTimeout(Timeout.of(limit))
                .setDefaultKeepAlive(
                    UNUSED_CONNECTION.getDuration(), UNUSED_CONNECTION.getTimeUnit())
                .setProtocolUpgradeEnabled(false)
                .build())
        .setUserAgent("Restante")
        .disableRedirectHandling()
        .disableAutomaticRetries()
        .disableCookieManagement()
        .disableAuthCaching()
        .disableContentCompression()
        .disableConnectionState()
        .build();
  }
}
