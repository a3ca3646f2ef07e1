package io.restante.client.worker;

/**
 * A limit for the running handlers of one worker, which the application changes at any time. The
 * worker receives no messages beyond it. It begins at 0, and is thread-safe.
 */
public final class Throttle {
  private volatile int handlers;
  private volatile Runnable onChange = () -> {};

  /** Sets the limit. A lower one stops no handler, and no receive that is under way. */
  public void allow(int runningHandlers) {
    handlers = runningHandlers;
    onChange.run();
  }

  static Throttle open() {
    Throttle throttle = new Throttle();
    throttle.allow(Integer.MAX_VALUE);
    return throttle;
  }

  int handlers() {
    return handlers;
  }

  void onChange(Runnable wake) {
    onChange = wake;
  }
}
