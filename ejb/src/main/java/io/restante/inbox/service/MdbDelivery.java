package io.restante.inbox.service;

import io.restante.identifier.Address;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Connects the inbox with the delivery of a message of Restante to an MDB on the same thread. The
 * inbox learns of a redrive, and the delivery learns that its message is dead. The application
 * passes nothing on, so this holds for each guard, and for an MDB that calls the inbox itself.
 */
public final class MdbDelivery {
  private static final ThreadLocal<MdbDelivery> OF_THREAD = new ThreadLocal<>();

  private final Address source;
  private final String redrive;
  private final Predicate<Throwable> costsAttempt;
  private Runnable rollback = () -> {};
  private boolean isDead;

  /**
   * @param source where the MDB has received the message
   * @param redrive identifies the last redrive of the message among all others. Null if it had none
   * @param costsAttempt takes a failure of the MDB, and tells whether its queue or group counts it
   */
  public MdbDelivery(Address source, String redrive, Predicate<Throwable> costsAttempt) {
    this.source = source;
    this.redrive = redrive;
    this.costsAttempt = costsAttempt;
  }

  /** Runs the whole delivery, with the end of its transaction. */
  public <T> T run(Supplier<T> delivery) {
    OF_THREAD.set(this);
    try {
      return delivery.get();
    } finally {
      OF_THREAD.remove();
    }
  }

  /** Sets how to prevent the commit that would acknowledge the message. */
  public void rollsBackBy(Runnable markForRollback) {
    rollback = markForRollback;
  }

  /** Returns true if the message must become a dead letter. */
  public boolean isDead() {
    return isDead;
  }

  static Optional<MdbDelivery> ofThread() {
    return Optional.ofNullable(OF_THREAD.get());
  }

  Address source() {
    return source;
  }

  Optional<String> redrive() {
    return Optional.ofNullable(redrive);
  }

  boolean costsAttempt(Throwable failure) {
    return costsAttempt.test(failure);
  }

  void markDead() {
    isDead = true;
    rollback.run();
  }
}
