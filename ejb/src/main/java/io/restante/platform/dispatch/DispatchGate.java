package io.restante.platform.dispatch;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Tells commands and background work whether the installation is running, paused or restored. The
 * state is cached, so a check costs no statement. A change on another node arrives within two
 * seconds. Until the first read at the start, the state is PAUSED.
 */
@ApplicationScoped
public class DispatchGate {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(5);
  private static final String RESTORED =
      "The database was restored, and waits for an administrator to send POST /admin/restored."
          + " Nothing was changed. Try again later.";
  private static final String PAUSED =
      "The installation is paused, and delivers nothing until an administrator resumes it.";

  /** Each change makes a new object, so that a read sees that a change has overtaken it. */
  private record CachedState(DispatchState state) {}

  private final AtomicReference<CachedState> known =
      new AtomicReference<>(new CachedState(DispatchState.PAUSED));

  private volatile Runnable listener = () -> {};

  /** Sets the action that runs after each change of the state. It must not block. */
  public void onChange(Runnable action) {
    listener = action;
  }

  public DispatchState state() {
    return known.get().state();
  }

  public boolean isRunning() {
    return state() == DispatchState.RUNNING;
  }

  public boolean isRestored() {
    return state() == DispatchState.RESTORED;
  }

  /** Sets the state that this node has just committed. */
  public void committed(DispatchState state) {
    if (known.getAndSet(new CachedState(state)).state() != state) {
      listener.run();
    }
  }

  /** Sets the state to the result of a read, unless it was set during the read. */
  public void refresh(Supplier<DispatchState> read) {
    CachedState before = known.get();
    DispatchState state = read.get();
    if (known.compareAndSet(before, new CachedState(state)) && before.state() != state) {
      listener.run();
    }
  }

  /** Returns the refusal of a request in the state RESTORED. */
  public static RestanteException restored() {
    return new RestanteException(ErrorCode.UNAVAILABLE, RESTORED, RETRY_AFTER);
  }

  /** Returns the refusal of a receive in the state PAUSED. */
  public static RestanteException paused() {
    return new RestanteException(ErrorCode.DISPATCH_PAUSED, PAUSED);
  }

  /** Returns true if the text of an error quotes {@link #restored} or {@link #paused}. */
  public static boolean isRefusalIn(String error) {
    return error.contains(RESTORED) || error.contains(PAUSED);
  }
}
