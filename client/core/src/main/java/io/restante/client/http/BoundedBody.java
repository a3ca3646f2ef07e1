package io.restante.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads the body of an answer, up to a deadline and a size. The JDK's own timeout ends with the
 * headers.
 *
 * <p>Bytes that arrive move the deadline, so a slow link finishes each body. A body still ends if
 * it stops for the time {@code silence}, or trickles with less than 1 kbit/s.
 */
final class BoundedBody implements HttpResponse.BodySubscriber<String> {
  /** The largest page has bodies of 16 MiB, which are longer in JSON. */
  static final int MAX_BYTES = 64 << 20;

  private static final long NANOS_PER_BYTE = TimeUnit.MILLISECONDS.toNanos(8);

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final CompletableFuture<String> body = new CompletableFuture<>();
  private final Duration silence;
  private final AtomicLong deadline;

  /**
   * @param deadline by {@link System#nanoTime}
   */
  BoundedBody(long deadline, Duration silence) {
    this.deadline = new AtomicLong(deadline);
    this.silence = silence;
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    var unused =
        body.exceptionally(
            failure -> {
              subscription.cancel();
              return null;
            });
    failAtDeadline();
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    for (ByteBuffer buffer : buffers) {
      byte[] part = new byte[buffer.remaining()];
      buffer.get(part);
      bytes.writeBytes(part);
      long untilSilent = System.nanoTime() + silence.toNanos() - deadline.get();
      deadline.addAndGet(Math.clamp(untilSilent, 0, part.length * NANOS_PER_BYTE));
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

  private void failAtDeadline() {
    long left = deadline.get() - System.nanoTime();
    if (left <= 0) {
      onError(new HttpTimeoutException("The answer has stopped."));
    } else {
      var unused =
          body.copy()
              .orTimeout(left, TimeUnit.NANOSECONDS)
              .whenComplete(
                  (text, failure) -> {
                    if (!body.isDone()) {
                      failAtDeadline();
                    }
                  });
    }
  }
}
