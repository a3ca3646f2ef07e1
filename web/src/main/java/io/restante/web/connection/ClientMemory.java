package io.restante.web.connection;

import io.undertow.connector.PooledByteBuffer;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory of a node for request bodies that are arriving and responses that are being sent. It
 * ends slow transfers, so that they cannot take the memory that others need: a request is refused
 * as OVERLOADED, and the connection of a response is closed. If half of the limit is used, it ends
 * the transfer that has waited longest, provided that it has waited for a second. If three quarters
 * are used, it ends this transfer in any case.
 */
final class ClientMemory {

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final long limit;
  private final AtomicLong used = new AtomicLong();

  /**
   * The transfers that wait for their clients, and the time of their last progress, oldest first.
   */
  private final Map<Transfer, Long> waiting = new LinkedHashMap<>();

  ClientMemory(long limit) {
    this.limit = limit;
  }

  /** A request or a response that can be ended while it waits for its client. */
  interface Transfer {
    /** Ends the transfer soon, on its own thread. */
    void abort();
  }

  /**
   * Returns a buffer on the heap. One thread may still read it after another has closed it. This
   * happens if a request is answered before its body was read.
   */
  PooledByteBuffer allocate(int size) {
    if (used.addAndGet(size) > limit / 2) {
      abortSlowest();
    }
    return new Counted(ByteBuffer.allocate(size));
  }

  /** Counts bytes that are in no buffer of this class. A negative number frees them. */
  void count(long bytes) {
    used.addAndGet(bytes);
  }

  /** Returns true if the limit is exceeded, although transfers were ended. */
  boolean isExhausted() {
    return used.get() > limit;
  }

  /** Records that the transfer waits for its client and has just made progress. */
  void add(Transfer transfer) {
    synchronized (waiting) {
      waiting.remove(transfer);
      waiting.put(transfer, System.nanoTime());
    }
  }

  void remove(Transfer transfer) {
    synchronized (waiting) {
      waiting.remove(transfer);
    }
  }

  private void abortSlowest() {
    Transfer slowest;
    synchronized (waiting) {
      Iterator<Map.Entry<Transfer, Long>> transfers = waiting.entrySet().iterator();
      if (!transfers.hasNext()) {
        return;
      }
      Map.Entry<Transfer, Long> first = transfers.next();
      boolean urgent = used.get() > limit - limit / 4;
      if (!urgent && System.nanoTime() - first.getValue() < PAUSE_NANOS) {
        return;
      }
      slowest = first.getKey();
      transfers.remove();
    }
    slowest.abort();
  }

  /** A buffer that counts as used until it is closed. */
  private final class Counted implements PooledByteBuffer {
    private final ByteBuffer buffer;
    private final AtomicBoolean open = new AtomicBoolean(true);

    Counted(ByteBuffer buffer) {
      this.buffer = buffer;
    }

    @Override
    public ByteBuffer getBuffer() {
      return buffer;
    }

    @Override
    public void close() {
      if (open.compareAndSet(true, false)) {
        used.addAndGet(-buffer.capacity());
      }
    }

    @Override
    public boolean isOpen() {
      return open.get();
    }
  }
}
