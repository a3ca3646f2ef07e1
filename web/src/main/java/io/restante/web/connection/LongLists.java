package io.restante.web.connection;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.list.ListChunks;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.handlers.ServletRequestContext;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.xnio.IoUtils;

/**
 * Lists of any length in one response, in bounded memory. The next batch is read when the client
 * has taken the one before. In this time, the request holds its thread, but no connection to the
 * database.
 */
@ApplicationScoped
public class LongLists {
  private static final int BATCH = 10_000;

  /** A node has only eight threads for requests. */
  private final Semaphore places = new Semaphore(2);

  /** A response with a list of {@link #of}. */
  public interface Page {
    Iterable<?> list();
  }

  /** The source of a list. */
  public interface Batches<T> {
    /** Returns the items after the one with a key, or the first items if the key is null. */
    List<T> read(String after, int limit);
  }

  /**
   * Returns a list for the response of the current request. Reads the first batch at once, so that
   * the response can be a refusal.
   *
   * @param access runs after each later batch, and fails if the caller's access has ended
   * @throws RestanteException OVERLOADED if the list is long, and too many others are being sent
   */
  public <T, V> Iterable<V> of(
      Batches<T> source, Function<T, String> key, Function<T, V> view, Runnable access) {
    List<T> first = source.read(null, BATCH);
    if (first.size() < BATCH) {
      return first.stream().map(view).toList();
    }
    HttpServerExchange exchange = ServletRequestContext.requireCurrent().getExchange();
    CompletionStage<Void> answered = SlowClients.whenAnswered();
    if (!places.tryAcquire()) {
      throw new RestanteException(
          ErrorCode.OVERLOADED,
          "This node is sending too many long lists. Send the request again later.",
          Duration.ofSeconds(5));
    }
    answered.thenRun(places::release);
    return () ->
        ListChunks.readOn(
                first, BATCH, last -> readWhenSent(exchange, source, key.apply(last), access))
            .map(view)
            .iterator();
  }

  /** Returns true if a response has a list that is read only while the response is sent. */
  public static boolean isUnread(Object response) {
    return response instanceof Page page && !(page.list() instanceof List);
  }

  /** A failure closes the connection, so that no client takes a part of the list for all of it. */
  private static <T> List<T> readWhenSent(
      HttpServerExchange exchange, Batches<T> source, String after, Runnable access) {
    try {
      // The response has a time limit, after which it closes itself.
      DepartingResponse.sent(exchange).toCompletableFuture().join();
      List<T> batch = source.read(after, BATCH);
      access.run();
      return batch;
    } catch (RuntimeException failure) {
      if (exchange.isResponseStarted()) {
        IoUtils.safeClose(exchange.getConnection());
      }
      throw failure;
    }
  }
}
