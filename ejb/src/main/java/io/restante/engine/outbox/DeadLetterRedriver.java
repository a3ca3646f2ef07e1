package io.restante.engine.outbox;

/** Redrives dead letters. Each feature that has dead letters has a bean of this type. */
public interface DeadLetterRedriver {
  /** Returns true if this bean redrives dead letters of the kind. */
  boolean handles(String kind);

  /**
   * Redrives a dead letter in the transaction of the caller.
   *
   * @return false if nothing was changed, because the dead letter has changed since the reference
   *     was written
   */
  boolean redrive(DeadLetterReference reference);

  /**
   * Returns false if the dead letter was redriven, cancelled or deleted since the reference was
   * written. Locks nothing.
   */
  boolean isCurrent(DeadLetterReference reference);
}
