package io.restante.bench.fleet;

import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * The mailboxes in which the sender gets its acknowledgement envelopes. Each has a client that
 * pulls pages with a long poll, and acknowledges them.
 */
final class Receipts {
  static final String MAILBOX = "backend-";
  static final int MAILBOXES = 8;

  private final Fleet fleet;
  private final Map<String, Long> expectedSince = new ConcurrentHashMap<>();
  private final Histogram micros = new ConcurrentHistogram(3);
  private final AtomicLong unexpected = new AtomicLong();

  Receipts(Fleet fleet) {
    this.fleet = fleet;
  }

  /** Returns the field with which the sender of this number asks for a receipt. */
  static String field(int sender) {
    return "\"acknowledgeTo\":\"" + MAILBOX + sender % MAILBOXES + "\"";
  }

  /** Returns a client that submits to random connected devices, and asks for receipts. */
  Client sender(int number) {
    RestSystem rest = fleet.servers().rest();
    HttpConnection connection = fleet.connectAsSender(fleet.nodes().get(0));
    return Client.of(
        () -> {
          int device = ThreadLocalRandom.current().nextInt(fleet.connected());
          rest.submit(
              connection, StoredDevices.mailbox(device), fleet.deliveries().begin(), field(number));
          return 1;
        },
        connection::close);
  }

  /**
   * Runs a round of the fleet, in which each envelope that arrives must cause one receipt. Returns
   * the rate up to the last receipt, and the times from the arrival of an envelope to its receipt.
   */
  Load round(Supplier<Load> senders) {
    micros.reset();
    AtomicBoolean running = new AtomicBoolean(true);
    CompletableFuture<Load> pulls =
        CompletableFuture.supplyAsync(
            () -> Load.untilDone(MAILBOXES, i -> Client.whileTrue(running::get, puller(i))),
            task -> new Thread(task, "receipts").start());
    fleet.deliveries().onArrival(id -> expectedSince.put(id, System.nanoTime()));
    try {
      Load envelopes = fleet.round(senders);
      long end = System.nanoTime();
      Await.until("all receipts have arrived", () -> expectedSince.isEmpty() || pulls.isDone());
      if (unexpected.get() > 0) {
        throw new IllegalStateException(unexpected + " receipts arrived twice.");
      }
      double seconds =
          envelopes.messages() / envelopes.perSecond() + (System.nanoTime() - end) / 1e9;
      return new Load(envelopes.messages() / seconds, envelopes.messages(), micros.copy());
    } finally {
      fleet.deliveries().onArrival(id -> {});
      running.set(false);
      pulls.join();
    }
  }

  private Client puller(int mailbox) {
    HttpConnection connection = fleet.connectAsSender(fleet.nodes().get(0));
    return Client.of(
        () ->
            RestSystem.pullAndAcknowledge(
                connection, MAILBOX + mailbox, "limit=100&waitSeconds=1", this::received),
        connection::close);
  }

  private void received(String id) {
    Long since = expectedSince.remove(id);
    if (since == null) {
      unexpected.incrementAndGet();
    } else {
      micros.recordValue((System.nanoTime() - since) / 1_000);
    }
  }
}
