package io.restante.inbox.service;

import io.restante.engine.prepared.CommitId;
import io.restante.platform.time.ExpiryClock;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Shows and ends the reservations of a prepared commit, for the recovery and for administrators.
 */
@Stateless
public class InboxReservations {
  @Inject private ReservationStore store;
  @Inject private ExpiryClock expiryClock;

  /** Returns the messages that a commit has reserved. Takes no lock. */
  public List<MessageKey> of(CommitId id) {
    return store.run(connection -> store.messages(connection, id));
  }

  /**
   * Completes the messages of a commit, or opens them again. Returns false if it has none.
   *
   * @throws io.restante.error.RestanteException UNAVAILABLE if a claim has locked one
   */
  public boolean end(CommitId id, boolean finishes) {
    List<MessageKey> messages = of(id);
    return !messages.isEmpty()
        && store.run(
            connection ->
                finishes
                    ? store.finish(connection, id, messages, expiryClock.laterTime())
                    : store.abort(connection, id, messages));
  }
}
