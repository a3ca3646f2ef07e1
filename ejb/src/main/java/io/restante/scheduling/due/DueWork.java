package io.restante.scheduling.due;

import io.restante.engine.command.Command;
import io.restante.engine.resource.ResourceKind;
import java.util.List;

/**
 * Builds the commands for due schedules, or for sagas whose deadline has passed. The table of each
 * kind of resource has the name of the kind, and the columns that {@link DueRows} reads.
 */
public interface DueWork {
  /** The most rows, and the most messages of schedules, in one batch. */
  int BATCH_SIZE = 100;

  /** The size of the items of one batch, unless one row has more. */
  int BATCH_BYTES = 1 << 20;

  ResourceKind kind();

  /**
   * Returns the commands for rows with the same target. Takes no lock. The resources of a command
   * are only its targets: it leaves out rows that are locked, or have changed since this call. Its
   * result is true if it has made progress with a row that is still due.
   */
  List<Command<Boolean>> plan(List<Long> ids);
}
