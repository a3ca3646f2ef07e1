package io.restante.engine.body;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.HeapShare;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The limit for the bodies that pages read at the same time. While a body is read and decrypted, it
 * is in memory about four times. Without the limit, a few large pages would fill the heap.
 */
@ApplicationScoped
public class PageMemory {
  /** The greatest size of a page, in bytes of its bodies. A single larger body is possible. */
  public static final int MAX_PAGE_BYTES = 16 << 20;

  /** A page may read this many bytes of bodies at any time. */
  public static final int UNMETERED_BYTES = 1 << 20;

  private static final int ACQUIRE_TIMEOUT_SECONDS = 5;

  /** Limits the requests that wait for memory, because each of them holds a request thread. */
  private final Semaphore queue = new Semaphore(2);

  /** One permit for each MiB. There are enough for the largest page. */
  private final Semaphore permits = new Semaphore(permits(HeapShare.PAGES.bytes()), true);

  /**
   * Runs {@code work}, which reads bodies of a page, when there is enough memory.
   *
   * @throws RestanteException OVERLOADED if too many requests wait, or if it takes too long
   */
  public <T> T read(long bytes, Supplier<T> work) {
    int needed = permits(bytes);
    if (!acquire(needed)) {
      throw new RestanteException(
          ErrorCode.OVERLOADED, "Too many large pages are read at once. Repeat the request later.");
    }
    try {
      return work.get();
    } finally {
      permits.release(needed);
    }
  }

  private boolean acquire(int needed) {
    if (needed == 0 || permits.tryAcquire(needed)) {
      return true;
    }
    if (!queue.tryAcquire()) {
      return false;
    }
    try {
      return permits.tryAcquire(needed, ACQUIRE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      queue.release();
    }
  }

  private static int permits(long bytes) {
    return (int) (bytes / UNMETERED_BYTES);
  }
}
