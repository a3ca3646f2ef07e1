package io.restante.delivery.push;

import io.restante.engine.notification.WaitingClient;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Holds the {@link CallSlots} (permits for HTTP calls) of one receive of a push subscription. If it
 * finds no message, it gives the slots back and waits. After the wait it ends without a lease, so
 * that the next receive takes slots again.
 */
final class PushReceive implements WaitingClient {
  private final CallSlots slots;
  private final Executor steps;
  private final Runnable onEmpty;
  private final AtomicInteger held = new AtomicInteger();

  private volatile String host;
  private volatile boolean mayLease = true;
  private volatile boolean cancelled;
  private volatile Runnable wake = () -> {};
  private volatile Runnable freeMemory = () -> {};

  /** The receive itself, and those of its calls that have not ended. */
  private final AtomicInteger users = new AtomicInteger(1);

  /**
   * @param onEmpty runs on {@code steps} if the receive has found no message
   */
  PushReceive(CallSlots slots, Executor steps, Runnable onEmpty) {
    this.slots = slots;
    this.steps = steps;
    this.onEmpty = onEmpty;
  }

  /**
   * Completes on {@code steps}, with the number of messages that may be leased. That is 0 if the
   * receive is cancelled while it waits for a slot.
   */
  CompletionStage<Integer> takeSlots(String ofHost, int most) {
    host = ofHost;
    CompletionStage<Integer> granted = slots.take(ofHost, most);
    wake = () -> slots.withdraw(granted);
    if (cancelled) {
      slots.withdraw(granted);
    }
    return granted.thenApplyAsync(held::addAndGet, steps);
  }

  /** Passes a slot to a call, which must give it back. */
  void passSlot() {
    held.decrementAndGet();
    users.incrementAndGet();
  }

  /** Notes the end of the receive, or of one of its calls. The last one frees a large message. */
  void leave() {
    if (users.decrementAndGet() == 0) {
      freeMemory.run();
    }
  }

  void giveSlotsBack() {
    slots.giveBack(host, held.getAndSet(0));
  }

  /** The receive ends soon. It still has messages if their lease was under way. */
  void cancel() {
    cancelled = true;
    wake.run();
  }

  @Override
  public boolean isThere() {
    return mayLease && !cancelled;
  }

  @Override
  public Executor executor(Executor usual) {
    return steps;
  }

  @Override
  public void waits(Runnable endOfWait) {
    mayLease = false;
    giveSlotsBack();
    wake = endOfWait;
    if (cancelled) {
      endOfWait.run();
    } else {
      steps.execute(onEmpty);
    }
  }

  @Override
  public void holds(Runnable ofLargeMessage) {
    freeMemory = ofLargeMessage;
  }
}
