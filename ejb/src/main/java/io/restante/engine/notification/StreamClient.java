package io.restante.engine.notification;

/** The client of an event stream or a long read. Any thread can end its wait. */
public final class StreamClient implements WaitingClient {
  private final Runnable authentication;
  private volatile boolean isThere = true;
  private volatile Runnable endOfWait = () -> {};

  /**
   * @param authentication fails if the token is no longer valid
   */
  public StreamClient(Runnable authentication) {
    this.authentication = authentication;
  }

  @Override
  public boolean isThere() {
    return isThere;
  }

  @Override
  public void authenticate() {
    authentication.run();
  }

  @Override
  public void waits(Runnable end) {
    endOfWait = end;
    if (!isThere) {
      end.run();
    }
  }

  /** Ends the current wait, if there is one. */
  public void endWait() {
    endOfWait.run();
  }

  /** Ends the current wait and all later ones. */
  public void disconnect() {
    isThere = false;
    endWait();
  }
}
