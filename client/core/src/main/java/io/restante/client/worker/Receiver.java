package io.restante.client.worker;

import io.restante.client.concurrent.Deadline;
import io.restante.client.error.RequestRejectedException;
import io.restante.client.error.UnknownOutcomeException;
import io.restante.client.http.Response;
import io.restante.client.http.TransferSize;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.client.request.DeliveryRoutes;
import io.restante.client.request.ItemResult;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The receives of a {@link LeaseWorker}, used by its polling thread only.
 *
 * <p>If an answer is lost, the server may have leased messages, or may still do so. So the receiver
 * keeps the request id until it has brought deliveries. The server leases only once for each id.
 */
final class Receiver {
  /** With these codes, the server refuses to repeat the deliveries of a request id. */
  private static final Set<String> ID_IS_USED =
      Set.of("STALE_LEASE", "LEASE_EXPIRED", "CONFLICT", "STORAGE_DAMAGED");

  private static final int MAX_BYTES = 4 << 20;

  private final Transport transport;
  private final DeliveryRoutes routes;

  /** Null for the default. */
  private final Duration leaseDuration;

  private final Leases leases;
  private final boolean acceptsRedacted;

  /** Null for all messages. */
  private final String selector;

  /** The leases of a receive run during its download, so a slow link gets fewer messages. */
  private final TransferSize messages = new TransferSize(Leases.BATCH, Leases.BATCH);

  private String cursor;

  /** Rises for one receive if the next message is larger. */
  private int maxBytes = MAX_BYTES;

  private ReceiveRequest unanswered;
  private long askedNanos;

  /** A delivery, with a time until which its lease is certain. */
  record Leased(JsonObject delivery, Deadline end) {
    String token() {
      return delivery.text("token");
    }
  }

  Receiver(Transport transport, WorkerBuilder.Settings<?> settings, Leases leases) {
    this.transport = transport;
    this.routes = settings.source().routes();
    this.leaseDuration = settings.leaseDuration();
    this.leases = leases;
    this.acceptsRedacted = settings.acceptsRedacted();
    this.selector = settings.selector();
  }

  /**
   * Waits for free handlers, and receives messages for them. A receive with acknowledgements does
   * not wait at the server, so that the worker can repeat a failed one in time.
   */
  List<Leased> receive(Duration wait) throws InterruptedException {
    if (unanswered != null) {
      return send(unanswered, wait, List.of());
    }
    int limit = Math.min(leases.awaitRoom(), messages.next());
    ReceiveRequest request =
        new ReceiveRequest(UUID.randomUUID().toString(), limit, maxBytes, leaseDuration)
            .withSelector(selector)
            .withCursor(cursor);
    askedNanos = System.nanoTime();
    List<Leases.Decision> acks = leases.take(Settlement.ACK);
    return send(request, acks.isEmpty() ? wait : Duration.ZERO, acks);
  }

  /** Returns the deliveries of a receive that was cancelled while its answer was on the way. */
  List<Leased> recoverUnanswered() {
    return unanswered == null
        ? List.of()
        : deliveries(
            transport
                .withRetries()
                .send(
                    routes
                        .receive(unanswered, Duration.ZERO, List.of())
                        .timeout(Worker.LAST_ANSWERS.dividedBy(2))));
  }

  private List<Leased> send(ReceiveRequest request, Duration wait, List<Leases.Decision> acks) {
    leases.acksWaitForReceive(!acks.isEmpty());
    List<String> tokens = acks.stream().map(ack -> ack.lease().token()).toList();
    try {
      ReceiveRequest asked = acceptsRedacted ? request : request.withComplete(true);
      Response answer = transport.send(routes.receive(asked, wait, tokens));
      if (!acks.isEmpty()) {
        leases.answered(acks, answer.body().objects("acks", ItemResult::ofSettlement));
      }
      leases.acksWaitForReceive(true);
      return deliveries(answer);
    } catch (RuntimeException failure) {
      leases.acksWaitForReceive(false);
      leases.repeat(acks);
      if (failure instanceof UnknownOutcomeException) {
        unanswered = request;
      } else if (failure instanceof RequestRejectedException rejected
          && ID_IS_USED.contains(rejected.codeName())) {
        unanswered = null;
      } else if (failure instanceof RequestRejectedException rejected
          && String.valueOf(rejected.detail()).startsWith("cursor ")) {
        // The key of the cursor was removed. No request with this cursor has leased anything.
        unanswered = null;
        cursor = null;
      }
      throw failure;
    }
  }

  private List<Leased> deliveries(Response answer) {
    JsonObject body = answer.body();
    List<JsonObject> deliveries = body.objects("deliveries");
    cursor = body.text("cursor");
    Integer needed = body.integer("neededBytes");
    maxBytes = needed == null ? MAX_BYTES : Math.max(MAX_BYTES, needed);
    if (needed != null) {
      // A request with this id would never get the message.
      unanswered = null;
    }
    if (deliveries.isEmpty()) {
      return List.of();
    }
    unanswered = null;
    messages.transferred(deliveries.size(), answer.download());
    if (leaseDuration == null) {
      Long shortened = body.number("leaseSeconds");
      leases.length(
          shortened == null ? ReceiveRequest.DEFAULT_LEASE : Duration.ofSeconds(shortened));
    }
    Optional<Instant> date = answer.date().map(headers -> headers.plus(answer.download()));
    return deliveries.stream()
        .map(
            delivery ->
                new Leased(
                    delivery,
                    date.map(now -> end(now, delivery.instant("leaseUntil")))
                        .orElseGet(this::earliestEnd)))
        .toList();
  }

  /**
   * Deducts a second, because {@code Date} has no fractions. A proxy may have set it from a wrong
   * clock, but a lease always begins between the request and its answer.
   */
  private Deadline end(Instant serverTime, Instant leaseUntil) {
    Duration left = Duration.between(serverTime, leaseUntil).minusSeconds(1);
    Duration length = leases.length();
    Deadline end = Deadline.in(left.compareTo(length) < 0 ? left : length);
    Deadline earliest = earliestEnd();
    return end.compareTo(earliest) > 0 ? end : earliest;
  }

  private Deadline earliestEnd() {
    return Deadline.in(leases.length().minusNanos(System.nanoTime() - askedNanos));
  }
}
