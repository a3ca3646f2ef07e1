package io.restante.delivery.deadletter;

import io.restante.engine.command.Command;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.deadletter.DeadLetterRoute;
import io.restante.engine.deadletter.DeadLetterRouteStore;
import io.restante.error.RestanteException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the transactions of the {@link DeadLetterMover}.
 *
 * <p>Order of locks: the progress of a group, and then the counters of queues by ascending id. The
 * copy and the end of the dead letter are committed together, so a crash leaves each in one place.
 * If two nodes move the same dead letter, the second one finds it changed.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class MoveTransactions {
  @Inject private CommandTransaction commands;
  @Inject private DeadLetterRouteStore routes;
  @Inject private Clock clock;

  public <T> T move(Command<T> move, Optional<Command<?>> afterwards) {
    T outcome = commands.runWithCaller(move);
    afterwards.ifPresent(commands::runWithCaller);
    return outcome;
  }

  /**
   * Runs the moves of several routes, and waits for no lock. Returns the refusals of each move, or
   * nothing for a move whose resources another transaction has locked.
   */
  public List<Optional<Map<Long, RestanteException>>> moveTogether(
      List<DeadLetterMoveCommand<?>> moves) {
    Predicate<Command<?>> isFree =
        commands.lockIfFree(moves.stream().flatMap(MoveTransactions::parts).toList());
    List<Optional<Map<Long, RestanteException>>> refusals = new ArrayList<>();
    for (DeadLetterMoveCommand<?> move : moves) {
      refusals.add(
          parts(move).allMatch(isFree)
              ? Optional.of(move(move, move.source().afterwards()))
              : Optional.empty());
    }
    return refusals;
  }

  private static Stream<Command<?>> parts(DeadLetterMoveCommand<?> move) {
    return Stream.concat(Stream.of(move), move.source().afterwards().stream());
  }

  /** See {@link DeadLetterRouteStore#report}. */
  public boolean report(DeadLetterRoute route, String code, String problem) {
    return routes.report(route, code, problem, clock.instant());
  }

  /** Reads committed rows, without a lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public <T> T read(Supplier<T> reader) {
    return reader.get();
  }
}
