package io.restante.queue.redrive;

import io.restante.engine.command.Command;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceId;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.QueueAddress;
import io.restante.queue.message.MessageVersion;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.service.LockedQueue;
import io.restante.queue.service.LockedQueues;
import io.restante.queue.service.RedriveToQueue;
import io.restante.queue.store.QueueEntry;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Redrives messages from a dead-letter queue to their source queues. These messages are the copies
 * that a dead-letter route has made.
 *
 * <p>The command locks the counters of their queue and of all sources, by ascending id. The new
 * messages and the ends of the copies are committed together, so a crash leaves each message in one
 * queue.
 *
 * @param sends the send for the sequence of each copy, or why it has none
 */
record RedriveToSourceCommand<T>(
    QueueEntry queue, Map<Long, RequestDecision<Send>> sends, Function<Locked, T> change)
    implements Command<T> {

  record Send(QueueAddress source, ItemsCommand<EnqueueReceipt> command) {}

  /** The queues after they are locked. */
  record Locked(UnitOfWork work, LockedQueue queue, Map<Long, RequestDecision<Send>> sends) {
    /** Returns a copy to its source, or throws a refusal without a change. */
    QueueMessage move(QueueMessage read, MessageVersion expected) {
      QueueMessage copy = queue.track(read);
      copy.requireMovable(expected);
      Send send = sends.get(copy.sequence()).require();
      RedriveToQueue.send(work, send.command(), send.source(), copy);
      return LockedQueues.of(work).decide(() -> queue.actions().moved(copy));
    }
  }

  @Override
  public Collection<ResourceId> resources() {
    return Stream.concat(
            Stream.of(queue.resource()), commands().flatMap(send -> send.resources().stream()))
        .distinct()
        .toList();
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedQueues.of(work).expect(queue);
    commands().forEach(send -> send.declare(work));
  }

  @Override
  public T execute(UnitOfWork work) {
    return change.apply(new Locked(work, LockedQueues.of(work).queue(queue), sends));
  }

  private Stream<ItemsCommand<EnqueueReceipt>> commands() {
    return sends.values().stream()
        .map(RequestDecision::result)
        .filter(Objects::nonNull)
        .map(Send::command);
  }
}
