package io.restante.delivery.transfer;

import io.restante.platform.config.HeapShare;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Starts the batches of all forwards of this node in their order, within limits for threads and for
 * the bytes of bodies. One installation gets only a part of each limit, so that a silent peer
 * delays no other one. A batch that waits has no thread and no lease.
 */
final class BatchScheduler {
  static final int MAX_THREADS = 64;
  private static final long MAX_BYTES = HeapShare.FORWARDS.bytes();
  private static final int MAX_THREADS_PER_PEER = 16;
  private static final long MAX_BYTES_PER_PEER = MAX_BYTES / 2;

  private final Executor threads;
  private final List<Slot> running = new ArrayList<>();

  /** Needs no limit, because each forward adds at most four batches. */
  private final Queue<Slot> waiting = new ArrayDeque<>();

  /** The share of one batch. It counts as a full batch until its size is known. */
  final class Slot {
    private final Optional<String> peer;
    private final Consumer<Slot> batch;
    private long bytes = SourceQueue.BATCH_BYTES;

    private Slot(Optional<String> peer, Consumer<Slot> batch) {
      this.peer = peer;
      this.batch = batch;
    }

    /** Leaves the bytes that the batch has not received to other batches. */
    void shrinkTo(long received) {
      synchronized (BatchScheduler.this) {
        bytes = received;
        startWaiting();
      }
    }
  }

  BatchScheduler(Executor threads) {
    this.threads = threads;
  }

  /**
   * Runs a batch when there is room. Does not block.
   *
   * @param peer empty for this installation
   */
  synchronized void submit(Optional<String> peer, Consumer<Slot> batch) {
    waiting.add(new Slot(peer, batch));
    startWaiting();
  }

  private void startWaiting() {
    Set<Optional<String>> full = new HashSet<>();
    Iterator<Slot> slots = waiting.iterator();
    boolean nodeHasRoom = hasRoom(running, MAX_THREADS, MAX_BYTES);
    while (nodeHasRoom && slots.hasNext()) {
      Slot next = slots.next();
      if (full.contains(next.peer) || !hasRoomFor(next.peer)) {
        full.add(next.peer);
      } else {
        threads.execute(() -> run(next));
        slots.remove();
        running.add(next);
        nodeHasRoom = hasRoom(running, MAX_THREADS, MAX_BYTES);
      }
    }
  }

  private boolean hasRoomFor(Optional<String> peer) {
    List<Slot> ofPeer = running.stream().filter(slot -> slot.peer.equals(peer)).toList();
    return hasRoom(ofPeer, MAX_THREADS_PER_PEER, MAX_BYTES_PER_PEER);
  }

  private static boolean hasRoom(List<Slot> used, int maxThreads, long maxBytes) {
    return used.size() < maxThreads
        && used.stream().mapToLong(slot -> slot.bytes).sum() + SourceQueue.BATCH_BYTES <= maxBytes;
  }

  private void run(Slot slot) {
    try {
      slot.batch.accept(slot);
    } finally {
      end(slot);
    }
  }

  private synchronized void end(Slot slot) {
    running.remove(slot);
    startWaiting();
  }
}
