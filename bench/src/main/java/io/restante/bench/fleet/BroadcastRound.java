package io.restante.bench.fleet;

import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Submits to many sleeping devices at once. Other devices get single envelopes meanwhile. */
record BroadcastRound(Fleet fleet, int devices) {
  private static final int REQUEST_SIZE = 100;
  private static final int CLIENTS = 8;
  private static final int PROBES_PER_SECOND = 4;

  /**
   * Returns the rate of the calls, from the end of the first delay to the last call. Its times are
   * how late the single wake-ups were.
   */
  Load run() {
    try (Gateway gateway = new Gateway(fleet.servers())) {
      Map<String, Long> probesDueAt = new ConcurrentHashMap<>();
      AtomicBoolean running = new AtomicBoolean(true);
      CompletableFuture<Load> probes =
          CompletableFuture.supplyAsync(
              () ->
                  Load.paced(
                      1,
                      Duration.ofHours(1),
                      PROBES_PER_SECOND,
                      i -> Client.whileTrue(running::get, prober(probesDueAt))),
              task -> new Thread(task, "probes").start());
      long firstDue = System.nanoTime() + Gateway.DELAY.toNanos();
      Map<String, Long> calls = gateway.firstCalls();
      try {
        AtomicInteger next = new AtomicInteger(Fleet.DEVICES);
        Load.times(CLIENTS, devices / REQUEST_SIZE, i -> submitter(next));
        Await.until(
            "all devices are woken",
            () ->
                calls.size() >= devices
                    && mailboxes(Fleet.DEVICES, devices).allMatch(calls::containsKey));
      } finally {
        running.set(false);
        probes.join();
      }
      Await.until("all probes are woken", () -> calls.keySet().containsAll(probesDueAt.keySet()));
      Histogram late = new Histogram(3);
      probesDueAt.forEach(
          (mailbox, due) -> late.recordValue(Math.max(0, calls.get(mailbox) - due) / 1_000));
      long last = mailboxes(Fleet.DEVICES, devices).mapToLong(calls::get).max().orElseThrow();
      return new Load(devices * 1e9 / (last - firstDue), devices, late);
    }
  }

  private Client submitter(AtomicInteger next) {
    HttpConnection connection = fleet.connectAsSender(fleet.nodes().get(0));
    return Client.of(
        () -> {
          fleet
              .servers()
              .rest()
              .submitToAll(connection, mailboxes(next.getAndAdd(REQUEST_SIZE), REQUEST_SIZE));
          return REQUEST_SIZE;
        },
        connection::close);
  }

  private Client prober(Map<String, Long> dueAt) {
    HttpConnection connection = fleet.connectAsSender(fleet.nodes().get(0));
    return Client.of(
        () -> {
          String mailbox = StoredDevices.mailbox(Fleet.DEVICES + devices + dueAt.size());
          fleet.servers().rest().submit(connection, mailbox, RestSystem.newId());
          dueAt.put(mailbox, System.nanoTime() + Gateway.DELAY.toNanos());
          return 1;
        },
        connection::close);
  }

  private static Stream<String> mailboxes(int first, int count) {
    return IntStream.range(first, first + count).mapToObj(StoredDevices::mailbox);
  }
}
