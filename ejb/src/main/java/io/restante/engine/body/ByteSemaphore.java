package io.restante.engine.body;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Limits the bytes in use, as a fair semaphore with asynchronous waits. Users get their shares in
 * the order in which they have asked. A share that is larger than the limit is granted alone. Any
 * thread may use this, and only {@link #await} blocks.
 */
public final class ByteSemaphore {
  /** With shares that have not waited, the bytes in use may be this many times the limit. */
  private static final int OVERDRAFT_FACTOR = 3;

  private final long limit;
  private final int mostWaiting;
  private final Duration longestWait;
  private final Deque<Share> waiting = new ArrayDeque<>();
  private long used;

  public ByteSemaphore(long limit, int mostWaiting, Duration longestWait) {
    this.limit = limit;
    this.mostWaiting = mostWaiting;
    this.longestWait = longestWait;
  }

  /** The bytes of one user. */
  public final class Share {
    private final CompletableFuture<Void> granted = new CompletableFuture<>();
    private long bytes;
    private boolean isHeld;

    private Share(long bytes) {
      this.bytes = bytes;
    }

    /**
     * Completes when the bytes may be used, on the thread of another user. Fails with OVERLOADED if
     * too many users wait, or if the wait is too long.
     */
    public CompletionStage<Void> granted() {
      return granted.exceptionallyCompose(late -> CompletableFuture.failedStage(overloaded()));
    }

    /** Changes a granted share without a wait. Returns false if that would be too much. */
    public boolean resize(long wanted) {
      synchronized (ByteSemaphore.this) {
        if (!isHeld || (wanted > bytes && used + wanted - bytes > OVERDRAFT_FACTOR * limit)) {
          return false;
        }
        used += wanted - bytes;
        bytes = wanted;
      }
      grantWaiting();
      return true;
    }

    /** Lets a granted share grow without a wait. Returns false if that would be too much. */
    public boolean atLeast(long wanted) {
      synchronized (ByteSemaphore.this) {
        if (wanted <= bytes) {
          return true;
        }
      }
      return resize(wanted);
    }

    /** Lets the wait fail now. Has no effect on a granted share. */
    public void endWait() {
      granted.cancel(false);
    }

    /** Gives the bytes back, or ends the wait for them. Further calls have no effect. */
    public void release() {
      synchronized (ByteSemaphore.this) {
        waiting.remove(this);
        used -= isHeld ? bytes : 0;
        isHeld = false;
      }
      granted.cancel(false);
      grantWaiting();
    }
  }

  /** Asks for bytes. The caller must release the share, unless its wait fails. */
  public Share ask(long bytes) {
    Share share = new Share(bytes);
    boolean hasPlace;
    synchronized (this) {
      hasPlace = waiting.size() < mostWaiting && waiting.add(share);
    }
    if (hasPlace) {
      grantWaiting();
      var unused =
          share
              .granted
              .orTimeout(longestWait.toMillis(), TimeUnit.MILLISECONDS)
              .exceptionally(
                  late -> {
                    share.release();
                    return null;
                  });
    } else {
      share.release();
    }
    return share;
  }

  /**
   * Returns an empty share at once, for a user that cannot wait. It grows by {@link Share#atLeast}.
   */
  public synchronized Share withoutWait() {
    Share share = new Share(0);
    share.isHeld = true;
    share.granted.complete(null);
    return share;
  }

  /**
   * Waits for bytes on this thread.
   *
   * @throws RestanteException OVERLOADED if too many users wait, or if the wait is too long
   */
  public Share await(long bytes) {
    Share share = ask(bytes);
    try {
      share.granted.get();
      return share;
    } catch (ExecutionException | CancellationException refused) {
      throw overloaded();
    } catch (InterruptedException e) {
      share.release();
      Thread.currentThread().interrupt();
      throw overloaded();
    }
  }

  public synchronized boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  /** Returns the refusal of a user that gets no share. */
  public static RestanteException overloaded() {
    return new RestanteException(
        ErrorCode.OVERLOADED,
        "This node has too many large messages in memory. Nothing was changed. Try again.",
        Duration.ofSeconds(1));
  }

  /** Completes the stages outside the lock, because they run the code of their users. */
  private void grantWaiting() {
    for (Share next = takeNext(); next != null; next = takeNext()) {
      next.granted.complete(null);
    }
  }

  private synchronized Share takeNext() {
    Share next = waiting.peek();
    if (next == null || (used > 0 && used + next.bytes > limit)) {
      return null;
    }
    used += next.bytes;
    next.isHeld = true;
    return waiting.remove();
  }
}
