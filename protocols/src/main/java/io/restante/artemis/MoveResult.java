package io.restante.artemis;

import java.util.List;

/**
 * The result of one request of a move.
 *
 * @param duplicates the messages that an earlier request had stored, but not removed
 * @param stop why the run ends early, or null
 * @param cursor null if the run is over
 */
public record MoveResult(
    String target,
    int moved,
    int duplicates,
    int expired,
    long remaining,
    List<MoveFailure> failures,
    MoveStop stop,
    String cursor) {

  /** A message that stays in Artemis. Its {@code JMSMessageID} may be null. */
  public record MoveFailure(String coreId, String messageId, String code, String detail) {}

  /** The cause that ends a run, with its remedy. */
  public record MoveStop(String code, String detail) {}
}
