package io.restante.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.http.BoundedHttp;
import io.restante.http.HttpFailure;
import io.restante.http.RetryAfter;
import io.restante.http.WatchedBody;
import io.restante.queue.OutgoingMessage;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.io.CloseMode;

/** Sends batches to another installation, over its REST API. */
final class PeerClient {
  /** Enough for 100 problem documents. */
  private static final int MAX_BYTES = 256 << 10;

  private final Peer peer;
  private final CloseableHttpClient http;

  PeerClient(Peer peer) throws IOException, GeneralSecurityException {
    this.peer = peer;
    // The library checks the host name, not the JDK, so that a mismatch has an exception of its
    // own.
    DefaultClientTlsStrategy tls =
        new DefaultClientTlsStrategy(
            peer.tls(), HostnameVerificationPolicy.CLIENT, new DefaultHostnameVerifier());
    this.http =
        BoundedHttp.client(
            PoolingHttpClientConnectionManagerBuilder.create().setTlsSocketStrategy(tls),
            SourceQueue.LONGEST_SEND);
  }

  /** Sends messages of one domain. Returns a result for each, within the time limit. */
  List<SendResult> send(List<OutgoingMessage> messages, Duration limit) {
    HttpPost request =
        new HttpPost(peer.url() + "/domains/" + messages.get(0).queue().domain() + "/messages");
    request.setHeader("Authorization", "Bearer " + peer.token());
    WatchedBody body =
        new WatchedBody(
            new StringEntity(PeerFormat.request(messages), ContentType.APPLICATION_JSON));
    request.setEntity(body);
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    var unused =
        ended
            .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionally(late -> request.cancel());
    String failure;
    try {
      return read(http.executeOpen(null, request, null), messages);
    } catch (SSLPeerUnverifiedException e) {
      failure = "TLS_NAME_MISMATCH";
    } catch (IOException e) {
      failure = HttpFailure.of(e, request.isAborted()).name();
    } catch (IllegalStateException closed) {
      failure = HttpFailure.CONNECTION_FAILED.name();
    } finally {
      ended.complete(true);
    }
    // Ends the connection. Closing the response would read the rest of it.
    request.abort();
    return Collections.nCopies(
        messages.size(),
        body.isBegun()
            ? SendResult.released(failure, null)
            : SendResult.undelivered(failure, null));
  }

  /** Closes all connections. Calls that are running fail. */
  void close() {
    http.close(CloseMode.IMMEDIATE);
  }

  private static List<SendResult> read(ClassicHttpResponse response, List<OutgoingMessage> messages)
      throws IOException {
    HttpEntity entity = response.getEntity();
    byte[] bytes = entity == null ? new byte[0] : entity.getContent().readNBytes(MAX_BYTES);
    if (bytes.length == MAX_BYTES) {
      throw new MessageConstraintException("The answer is too large.");
    }
    response.close();
    String body = new String(bytes, UTF_8);
    if (response.getCode() == 200) {
      return PeerFormat.results(body, messages);
    }
    return Collections.nCopies(messages.size(), refusal(response, body, messages.size()));
  }

  private static SendResult refusal(ClassicHttpResponse response, String body, int messages) {
    int status = response.getCode();
    if (status == HttpStatus.SC_REQUEST_TOO_LONG) {
      return messages == 1
          ? SendResult.parked(SendResult.TOO_LARGE)
          : SendResult.undelivered(SendResult.TOO_LARGE, null);
    }
    String code = PeerFormat.problemCode(body).orElse("HTTP_" + status);
    // A proxy that answers with 408 or 5xx may have passed the request on.
    return status >= 300 && status < 500 && status != HttpStatus.SC_REQUEST_TIMEOUT
        ? SendResult.undelivered(code, RetryAfter.of(response))
        : SendResult.released(code, RetryAfter.of(response));
  }
}
