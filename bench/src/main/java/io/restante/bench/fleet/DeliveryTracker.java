package io.restante.bench.fleet;

import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** The messages in flight to devices. A round fails unless each one arrives exactly once. */
final class DeliveryTracker {
  /** The most messages in flight. Without a limit, senders would outrun the devices. */
  private static final int WINDOW = 512;

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Semaphore window = new Semaphore(WINDOW);
  private final Map<String, Long> sentAt = new ConcurrentHashMap<>();
  private final Histogram micros = new ConcurrentHistogram(3);
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong duplicates = new AtomicLong();
  private volatile Consumer<String> listener = id -> {};

  /** Waits for room in the window, and returns the id of the next message. */
  String begin() {
    return begin(RestSystem.newId());
  }

  /** Does the same for a message with the given id. */
  String begin(String id) {
    long start = System.nanoTime();
    acquire(1);
    sentAt.put(id, start);
    sent.incrementAndGet();
    return id;
  }

  /** Sets who gets the id of each message that arrives. */
  void onArrival(Consumer<String> next) {
    listener = next;
  }

  void received(String id) {
    listener.accept(id);
    Long start = sentAt.remove(id);
    if (start == null) {
      duplicates.incrementAndGet();
    } else {
      micros.recordValue((System.nanoTime() - start) / 1_000);
    }
  }

  void acknowledged(int messages) {
    window.release(messages);
  }

  /** Counts messages whose arrival the caller has checked. */
  void addUntracked(int messages) {
    sent.addAndGet(messages);
  }

  /** Returns the number of messages in all rounds. */
  long sent() {
    return sent.get();
  }

  /** Returns the rate up to the last acknowledgement, and the times from sends to arrivals. */
  Load round(Supplier<Load> senders) {
    micros.reset();
    Load sends = senders.get();
    long lastSend = System.nanoTime();
    acquire(WINDOW);
    window.release(WINDOW);
    double seconds = sends.messages() / sends.perSecond() + (System.nanoTime() - lastSend) / 1e9;
    if (duplicates.get() > 0) {
      throw new IllegalStateException(duplicates + " messages arrived twice.");
    }
    return new Load(sends.messages() / seconds, sends.messages(), micros.copy());
  }

  private void acquire(int messages) {
    try {
      if (!window.tryAcquire(messages, TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException(
            "Acknowledgements are missing. " + sentAt.size() + " messages have not arrived.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
