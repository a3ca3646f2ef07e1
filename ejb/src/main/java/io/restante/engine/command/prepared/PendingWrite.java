package io.restante.engine.command.prepared;

import io.restante.engine.command.UnitOfWork;
import java.util.List;
import java.util.Optional;

/** A send or an acknowledgement of an application, before it is prepared. */
public interface PendingWrite {
  /** Declares the rows that {@link #check} needs. */
  void declare(UnitOfWork work);

  /**
   * Makes all checks of the usual command, and changes nothing. Returns nothing for a duplicate.
   *
   * @param before the parts of the same commit that have passed
   * @throws io.restante.error.RestanteException the refusal of that command
   */
  Optional<CommitPart> check(UnitOfWork work, List<CommitPart> before);
}
