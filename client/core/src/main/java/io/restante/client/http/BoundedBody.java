package io.restante.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;

/**
 * Reads the body of an answer, up to a deadline and a size. The JDK's own timeout ends with the
 * headers.
 */
final class BoundedBody implements HttpResponse.BodySubscriber<String> {
  /** The largest page has bodies of 16 MiB, which are longer in JSON. */
  static final int MAX_BYTES = 64 << 20;

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final CompletableFuture<String> body = new CompletableFuture<>();
  private final Duration limit;

  BoundedBody(Duration limit) {
    this.limit = limit;
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    var unused =
        body.orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS)
            .exceptionally(
                failure -> {
                  subscription.cancel();
                  return null;
                });
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    for (ByteBuffer buffer : buffers) {
      byte[] part = new byte[buffer.remaining()];
      buffer.get(part);
      bytes.writeBytes(part);
    }
    if (bytes.size() > MAX_BYTES) {
      onError(new IOException("The answer has more than 64 MiB."));
    }
  }

  @Override
  public void onError(Throwable failure) {
    body.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    body.complete(bytes.toString(UTF_8));
  }

  @Override
  public CompletionStage<String> getBody() {
    return body;
  }
}
