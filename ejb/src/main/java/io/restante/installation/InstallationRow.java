package io.restante.installation;

import io.restante.platform.dispatch.DispatchState;
import java.time.Instant;

/**
 * The state that all nodes share: the only row of table {@code installation}.
 *
 * @param beat only rises, unless the database loses commits
 * @param since the time of the last change of the dispatch state
 */
public record InstallationRow(String id, long beat, DispatchState dispatch, Instant since) {
  InstallationRow nextBeat() {
    return new InstallationRow(id, beat + 1, dispatch, since);
  }

  /**
   * Raises the beat above all lost beats, so that no other node notices the same restore again.
   * Between two restores, the beat rises much more slowly than the milliseconds of the clock.
   */
  InstallationRow aboveLostBeats(Instant databaseTime) {
    return atLeast(databaseTime.toEpochMilli());
  }

  InstallationRow atLeast(long lowestBeat) {
    return new InstallationRow(id, Math.max(beat, lowestBeat), dispatch, since);
  }

  InstallationRow become(DispatchState next, Instant now) {
    return next == dispatch ? this : new InstallationRow(id, beat, next, now);
  }
}
