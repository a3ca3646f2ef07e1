package io.restante.queue;

import java.util.Arrays;

/** The state of a message in its queue. */
public enum MessageState {
  /** The message waits for a time, because the producer set one or because an attempt failed. */
  SCHEDULED(0),
  /** The message waits for a consumer. */
  READY(1),
  /** A consumer has the message, until its lease expires. */
  LEASED(2),
  /** A consumer has processed the message. */
  ACKED(3),
  /**
   * The message is parked, because its last attempt failed, its body cannot be decrypted, or it
   * expired with {@link OnExpiry#PARK}. An administrator can redrive or cancel it.
   */
  DEAD_LETTERED(4),
  /** An administrator has cancelled the message, or it was moved or replaced. */
  CANCELLED(5),
  /** The message reached its expiry time before a consumer had processed it. */
  EXPIRED(6),
  /**
   * The message waits to be parked, because the queue has no room for more dead letters. An
   * administrator can redrive, cancel or park it.
   */
  PENDING_DEAD_LETTER(7);

  private final int code;

  MessageState(int code) {
    this.code = code;
  }

  /** Returns the number that the database stores. */
  public int code() {
    return code;
  }

  /**
   * Returns the state with a number.
   *
   * @throws IllegalArgumentException if no state has the number
   */
  public static MessageState ofCode(int code) {
    return Arrays.stream(values())
        .filter(state -> state.code == code)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("code"));
  }

  /**
   * Returns true if the message is acknowledged, cancelled or expired. Its body is deleted then,
   * but its id stays in use.
   */
  public boolean isTerminal() {
    return this == ACKED || this == CANCELLED || this == EXPIRED;
  }

  /** Returns true if the message is a dead letter, or waits for room to become one. */
  public boolean isParked() {
    return this == DEAD_LETTERED || this == PENDING_DEAD_LETTER;
  }
}
