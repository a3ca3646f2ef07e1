package io.restante.scheduling.saga;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.util.List;

/**
 * Sends the messages, events and envelopes of a saga's state change, all or none.
 *
 * @param refusal why they could not be prepared, or null
 */
record SagaItems(List<Command<Boolean>> sends, RestanteException refusal) {
  static final SagaItems NONE = new SagaItems(List.of(), null);

  List<ResourceId> targets() {
    return sends.stream().flatMap(send -> send.resources().stream()).toList();
  }

  RequestSize size() {
    return sends.stream().map(Command::size).reduce(Command.DEFAULT_SIZE, RequestSize::plus);
  }

  void declare(UnitOfWork work) {
    sends.forEach(send -> send.declare(work));
  }

  /** Sends all items, or throws the first refusal. */
  void send(UnitOfWork work) {
    if (refusal != null) {
      throw refusal;
    }
    if (sends.isEmpty()) {
      return;
    }
    // An insert that is undone would not show that its id is taken.
    work.findDuplicates();
    UnitOfWorkSavepoint savepoint = work.savepoint(targets());
    try {
      for (Command<Boolean> send : sends) {
        if (!send.execute(work)) {
          throw new RestanteException(
              ErrorCode.CONFLICT,
              "A target already knows the id of a message of this saga. Nothing was sent."
                  + " Do not use the name of an earlier saga.");
        }
      }
    } catch (RestanteException refused) {
      savepoint.rollback();
      throw refused;
    }
  }
}
