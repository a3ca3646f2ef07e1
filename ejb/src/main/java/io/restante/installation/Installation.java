package io.restante.installation;

import io.restante.dispatch.DispatchState;
import java.time.Instant;

/**
 * The row of table {@code installation}.
 *
 * @param beat only rises, unless the database loses commits
 * @param since the time of the last change of the dispatch state
 */
public record Installation(String id, long beat, DispatchState dispatch, Instant since) {
  Installation nextBeat() {
    return new Installation(id, beat + 1, dispatch, since);
  }

  /**
   * Raises the beat above all lost beats, so that no other node notices the same restore again.
   * Between two restores, the beat rises much more slowly than the milliseconds of the clock.
   */
  Installation aboveLostBeats(Instant databaseTime) {
    return atLeast(databaseTime.toEpochMilli());
  }

  Installation atLeast(long lowestBeat) {
    return new Installation(id, Math.max(beat, lowestBeat), dispatch, since);
  }

  Installation become(DispatchState next, Instant now) {
    return next == dispatch ? this : new Installation(id, beat, next, now);
  }
}
