package io.restante.delivery.deadletter;

import io.restante.engine.command.Command;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.error.RestanteException;
import io.restante.queue.EnqueueReceipt;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends copies of dead letters to the target of their route, and finishes each dead letter whose
 * copy is stored. Returns the refusals of the target, by the numbers of the dead letters. After a
 * transient refusal it sends no more, so that the copies keep their order.
 *
 * @param isCurrent tells under the lock whether the route still exists
 */
record DeadLetterMoveCommand<T>(
    DeadLetterCursor<T> source,
    Map<T, ItemsCommand<EnqueueReceipt>> copies,
    BooleanSupplier isCurrent)
    implements Command<Map<Long, RestanteException>> {
  @Override
  public Collection<ResourceId> resources() {
    return parts().flatMap(part -> part.resources().stream()).distinct().toList();
  }

  @Override
  public void declare(UnitOfWork work) {
    parts().forEach(part -> part.declare(work));
  }

  @Override
  public Map<Long, RestanteException> execute(UnitOfWork work) {
    Map<Long, RestanteException> refusals = new LinkedHashMap<>();
    if (isCurrent.getAsBoolean()) {
      finish(letter -> send(letter, work, refusals)).execute(work);
    }
    return refusals;
  }

  private boolean send(T letter, UnitOfWork work, Map<Long, RestanteException> refusals) {
    if (!refusals.values().stream().allMatch(DeadLetterBackoff::isLasting)) {
      return false;
    }
    RestanteException refusal = copies.get(letter).execute(work).get(0).refusal();
    if (refusal != null) {
      refusals.put(source.number(letter), refusal);
    }
    return refusal == null;
  }

  private Command<?> finish(Predicate<T> sendsCopy) {
    return source.finish(List.copyOf(copies.keySet()), sendsCopy);
  }

  private Stream<Command<?>> parts() {
    return Stream.concat(Stream.of(finish(letter -> false)), copies.values().stream());
  }
}
