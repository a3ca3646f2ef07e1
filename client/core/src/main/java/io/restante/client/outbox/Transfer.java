package io.restante.client.outbox;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Backoff;
import io.restante.client.http.Request;
import io.restante.client.http.TransferSize;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.client.monitor.Listeners;
import io.restante.client.monitor.LogNames;
import io.restante.client.outbox.PendingRows.Row;
import io.restante.client.outbox.PendingRows.Stored;
import io.restante.client.request.ItemResult;
import io.restante.error.ErrorCode;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Sends the lowest rows of a target and records the answer. After a crash between the two, the rows
 * are sent again, and the server recognizes them.
 */
record Transfer(
    PendingRows rows,
    Transport transport,
    Listeners listeners,
    Backoff retries,
    TransferSize size) {
  private static final System.Logger LOG = System.getLogger(Transfer.class.getName());

  /** One item can cause these failures of a whole request. */
  private static final Set<String> CAUSED_BY_CONTENT =
      Set.of("VALIDATION_FAILED", "PAYLOAD_TOO_LARGE", "HTTP_413");

  /** The first batch is small, because the link may be slow. */
  Transfer(PendingRows rows, Transport transport, Listeners listeners, Backoff retries) {
    this(rows, transport, listeners, retries, new TransferSize(32 << 10, 4 << 20));
  }

  void run(Target target, long fence) {
    // The server refuses a request that has the same envelope twice.
    Set<String> ids = new HashSet<>();
    List<Row> lowest = rows.lowest(target, size.next());
    List<Row> batch =
        lowest.stream()
            .takeWhile(row -> ids.add(row.itemId()) && !TimeToLive.hasPassed(row.json(), row.age()))
            .toList();
    if (!batch.isEmpty()) {
      send(target, batch, fence);
    } else if (!lowest.isEmpty()) {
      reject(target, lowest.getFirst(), TimeToLive.expired(), fence);
    }
  }

  private void send(Target target, List<Row> batch, long fence) {
    List<JsonObject> items =
        batch.stream().map(row -> TimeToLive.shortened(row.json(), row.age())).toList();
    if (!new ReplacedRows(rows.database()).markBefore(target, batch, items)) {
      return;
    }
    Request request = target.batch(items);
    try {
      long began = System.nanoTime();
      List<ItemResult<String>> results =
          transport.send(request, ItemResult.ofBatch(Transfer::awaitedAcknowledger));
      size.transferred(
          batch.stream().mapToLong(row -> row.json().length()).sum(),
          Duration.ofNanos(System.nanoTime() - began));
      recordResults(target, batch, results, fence);
    } catch (RestanteClientException failure) {
      if (Thread.currentThread().isInterrupted()) {
        // The outbox is closing, and the next sender need not wait.
        return;
      }
      if (failure.codeName().matches("TIMEOUT|CONNECTION_FAILED")) {
        size.failed();
      }
      boolean causedByContent = CAUSED_BY_CONTENT.contains(failure.codeName());
      if (causedByContent && batch.size() > 1) {
        send(target, batch.subList(0, batch.size() / 2), fence);
      } else if (causedByContent) {
        reject(target, batch.get(0), failure, fence);
      } else {
        postpone(target, batch.get(0), failure, fence);
      }
    }
  }

  /** Only the first failure counts. The server has refused later items to keep the order. */
  private void recordResults(
      Target target, List<Row> batch, List<ItemResult<String>> results, long fence) {
    int stored = (int) results.stream().takeWhile(result -> result.failure() == null).count();
    rows.confirm(
        IntStream.range(0, stored)
            .mapToObj(i -> new Stored(batch.get(i), results.get(i).value()))
            .toList(),
        fence);
    if (stored < batch.size()) {
      RestanteClientException failure = results.get(stored).failure();
      if (failure.code() == ErrorCode.VALIDATION_FAILED && !batch.get(stored).age().isZero()) {
        // The server may have a higher minimum than the shortened time to live.
        send(target, List.of(batch.get(stored).withoutAge()), fence);
      } else if (failure instanceof RequestRejectedException) {
        reject(target, batch.get(stored), failure, fence);
      } else {
        postpone(target, batch.get(stored), failure, fence);
      }
    }
  }

  private void postpone(Target target, Row row, RestanteClientException failure, long fence) {
    Duration delay =
        Collections.max(
            List.of(retries.after(row.attempts() + 1), failure.retryAfter().orElse(Duration.ZERO)));
    rows.postpone(row, failure.codeName(), delay, fence);
    LOG.log(
        row.attempts() == 0 ? Level.WARNING : Level.DEBUG,
        "The outbox retries {0} after {1}.",
        LogNames.of(target.name()),
        failure.codeName());
  }

  private void reject(Target target, Row row, RestanteClientException failure, long fence) {
    if (rows.reject(row, failure.codeName(), fence)) {
      LOG.log(
          Level.WARNING,
          "{0} has rejected item {1,number,#} of the outbox with {2}. Retry or delete it.",
          LogNames.of(target.name()),
          row.id(),
          failure.codeName());
      listeners.report(listener -> listener.itemRejected(target.name(), row.id(), failure));
    }
  }

  private static String awaitedAcknowledger(JsonObject receipt) {
    return "FINALIZED".equals(receipt.text("state")) ? null : receipt.text("acknowledger");
  }
}
