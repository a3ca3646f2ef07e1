package io.restante.engine.command;

import io.restante.engine.resource.ResourceKind;

/**
 * Creates the {@link UnitOfWorkParticipant} of one kind of resource. Each kind has one such bean.
 */
public interface ParticipantFactory {
  ResourceKind kind();

  UnitOfWorkParticipant join(UnitOfWork work);

  /** Returns false if no command of the bus names a resource of this kind first. */
  default boolean needsWorkers() {
    return true;
  }
}
