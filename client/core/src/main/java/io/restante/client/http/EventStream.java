package io.restante.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/**
 * Reads the server-sent events of Restante, which have one line of data. It asks for more bytes
 * only after the handler has got the earlier ones.
 */
final class EventStream implements HttpResponse.BodySubscriber<String>, AutoCloseable {
  /** After four missing heartbeats, the connection counts as broken. */
  private static final long SILENCE_SECONDS = 60;

  /** Has room for the requested bytes, and for the empty element that marks the end. */
  private final BlockingQueue<Optional<List<ByteBuffer>>> arrived = new ArrayBlockingQueue<>(2);

  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final BiPredicate<String, JsonObject> handler;
  private String name;
  private String id;
  private String data;
  private String lastCompleteId;

  EventStream(BiPredicate<String, JsonObject> handler) {
    this.handler = handler;
  }

  static boolean isAnnouncedBy(HttpResponse.ResponseInfo head) {
    return head.statusCode() == 200
        && head.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream");
  }

  /** Calls the handler until it returns false or the stream ends. Returns the last id. */
  Optional<String> read(BooleanSupplier clientClosed) throws InterruptedException {
    boolean open = subscription.isDone();
    while (open) {
      subscription.join().request(1);
      Optional<List<ByteBuffer>> next =
          Objects.requireNonNullElse(
              arrived.poll(SILENCE_SECONDS, TimeUnit.SECONDS), Optional.empty());
      open =
          next.isPresent()
              && !clientClosed.getAsBoolean()
              && next.get().stream().allMatch(this::readLines);
    }
    return Optional.ofNullable(lastCompleteId);
  }

  /** Returns true if the bytes so far end inside an event. */
  boolean isInsideEvent() {
    return line.size() > 0 || data != null;
  }

  @Override
  public void onSubscribe(Flow.Subscription offered) {
    if (!subscription.complete(offered)) {
      offered.cancel();
    }
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    arrived.add(Optional.of(buffers));
  }

  @Override
  public void onError(Throwable failure) {
    onComplete();
  }

  @Override
  public void onComplete() {
    arrived.offer(Optional.empty());
  }

  /** Ends the call as soon as the stream is open. */
  @Override
  public CompletionStage<String> getBody() {
    return subscription.thenApply(open -> "{}");
  }

  @Override
  public void close() {
    var unused = subscription.thenAccept(Flow.Subscription::cancel);
  }

  private boolean readLines(ByteBuffer buffer) {
    while (buffer.hasRemaining()) {
      byte next = buffer.get();
      if (next != '\n') {
        line.write(next);
      } else if (!endLine()) {
        return false;
      }
    }
    return line.size() <= BoundedBody.MAX_BYTES;
  }

  private boolean endLine() {
    String text = line.toString(UTF_8).strip();
    line.reset();
    if (text.startsWith("id:")) {
      id = text.substring("id:".length()).strip();
    } else if (text.startsWith("event:")) {
      name = text.substring("event:".length()).strip();
    } else if (text.startsWith("data:")) {
      data = text.substring("data:".length());
    }
    return !text.isEmpty() || endEvent();
  }

  private boolean endEvent() {
    boolean wantsMore =
        data == null || handler.test(name == null ? "message" : name, JsonObject.parse(data));
    name = null;
    data = null;
    lastCompleteId = id;
    return wantsMore;
  }
}
