package io.restante.delivery.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Protection;
import io.restante.engine.body.AmqpBodies;
import io.restante.platform.http.BoundedHttpClient;
import io.restante.platform.http.CallFailedException;
import io.restante.platform.http.RetryAfter;
import io.restante.platform.time.Deadline;
import io.restante.queue.OutgoingMessage;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.io.entity.StringEntity;

/** Sends batches to another installation, over its REST API. */
final class PeerClient {
  /** Enough for 100 problem documents. */
  private static final int MAX_BYTES = 256 << 10;

  private final PeerConfig peer;
  private final Clock clock;
  private final BoundedHttpClient http;

  PeerClient(PeerConfig peer, Clock clock) throws IOException, GeneralSecurityException {
    this.peer = peer;
    this.clock = clock;
    // The library checks the host name, not the JDK, so that a mismatch has an exception of its
    // own.
    DefaultClientTlsStrategy tls =
        new DefaultClientTlsStrategy(
            peer.tls(), HostnameVerificationPolicy.CLIENT, new DefaultHostnameVerifier());
    this.http =
        new BoundedHttpClient(
            SystemDefaultDnsResolver.INSTANCE,
            tls,
            SourceQueue.MAX_SEND_TIMEOUT,
            PeerClient::setAlarm);
  }

  /**
   * Sends messages of one domain. Returns a result for each, within the time limit. If the peer
   * refuses an AMQP encoding, a message that loses nothing without it is sent again as payload and
   * headers. The peer has not stored such a message, so the second result replaces the first.
   */
  List<SendResult> send(List<OutgoingMessage> messages, Protection ofSource, Duration limit) {
    Deadline deadline = Deadline.in(limit);
    List<SendResult> results = new ArrayList<>(call(messages, ofSource, deadline));
    List<Integer> again =
        IntStream.range(0, messages.size())
            .filter(i -> results.get(i).isInvalid() && hasNeedlessEncoding(messages.get(i)))
            .boxed()
            .toList();
    if (!again.isEmpty()) {
      List<OutgoingMessage> plain =
          again.stream().map(i -> messages.get(i).toBuilder().amqp(null).build()).toList();
      Iterator<SendResult> second = call(plain, ofSource, deadline).iterator();
      again.forEach(i -> results.set(i, second.next()));
    }
    return results;
  }

  private static boolean hasNeedlessEncoding(OutgoingMessage message) {
    return message.amqp() != null && AmqpBodies.isPlain(message.amqp());
  }

  private List<SendResult> call(
      List<OutgoingMessage> messages, Protection ofSource, Deadline deadline) {
    try {
      return http.send(
          null,
          () -> request(messages, ofSource),
          deadline,
          (answer, abort) -> read(answer, messages));
    } catch (CallFailedException e) {
      String code =
          e.getCause() instanceof SSLPeerUnverifiedException
              ? "TLS_NAME_MISMATCH"
              : e.failure().name();
      return Collections.nCopies(
          messages.size(),
          e.isSent() ? SendResult.released(code, null) : SendResult.undelivered(code, null));
    }
  }

  /** Closes all connections. Calls that are running fail. */
  void close() {
    http.close();
  }

  private HttpPost request(List<OutgoingMessage> messages, Protection ofSource) {
    HttpPost request =
        new HttpPost(peer.url() + "/domains/" + messages.get(0).queue().domain() + "/messages");
    request.setHeader("Authorization", "Bearer " + peer.token());
    request.setEntity(
        new StringEntity(PeerFormat.request(messages, ofSource), ContentType.APPLICATION_JSON));
    return request;
  }

  /** Uses the timer of the JDK, because managed threads rest while the server is suspended. */
  private static Future<?> setAlarm(Runnable task, Duration delay) {
    CompletableFuture<Void> alarm =
        new CompletableFuture<>() {
          // Only a normal end removes the timer, which holds the request.
          @Override
          public boolean cancel(boolean interrupt) {
            return complete(null);
          }
        };
    var unused =
        alarm
            .orTimeout(delay.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionally(
                late -> {
                  task.run();
                  return null;
                });
    return alarm;
  }

  private List<SendResult> read(ClassicHttpResponse response, List<OutgoingMessage> messages)
      throws IOException {
    if (response.getCode() == HttpStatus.SC_OK) {
      return PeerFormat.results(
          new String(BoundedHttpClient.body(response, MAX_BYTES), UTF_8), messages);
    }
    return Collections.nCopies(
        messages.size(), refusal(response, problem(response), messages.size()));
  }

  /** Returns the body of a refusal. If the body is broken, the status still counts. */
  private static String problem(ClassicHttpResponse response) {
    try {
      return new String(BoundedHttpClient.body(response, MAX_BYTES), UTF_8);
    } catch (IOException broken) {
      return "";
    }
  }

  private SendResult refusal(ClassicHttpResponse response, String body, int messages) {
    int status = response.getCode();
    if (status == HttpStatus.SC_REQUEST_TOO_LONG) {
      return messages == 1
          ? SendResult.parked(SendResult.TOO_LARGE)
          : SendResult.undelivered(SendResult.TOO_LARGE, null);
    }
    String code = PeerFormat.problemCode(body).orElse("HTTP_" + status);
    Duration retryAfter = RetryAfter.of(response, clock.instant());
    // A proxy that answers with 408 or 5xx may have passed the request on.
    return status >= 300 && status < 500 && status != HttpStatus.SC_REQUEST_TIMEOUT
        ? SendResult.undelivered(code, retryAfter)
        : SendResult.released(code, retryAfter);
  }
}
