package io.restante.queue.selection;

import io.restante.access.Protection;
import io.restante.engine.resource.MessageVolume;
import io.restante.engine.selector.SelectorTimer;
import io.restante.error.NotFoundException;
import io.restante.platform.keys.Sha256;
import io.restante.platform.time.Deadline;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Searches a queue for the matches of a selector. It takes no lock, and reads outside the caller's
 * transaction. Sequences are taken under the lock of the queue, so a search misses no message
 * before the last one that it sees.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class MessageSearch {
  /** Another read costs about as much as this many messages. */
  private static final int SPARE_MESSAGES = 16;

  @Inject private QueueStore queues;
  @Inject private MessageStore messages;
  @Inject private MessageListStore lists;
  @Inject private MessageHeadReader heads;
  @Inject private CorrelationIdIndex correlations;

  /**
   * Decides the next messages, at most 1,000 or 4 MiB, for a limited time. Returns the counters as
   * they were before.
   *
   * @param hidden the protected parts that the caller does not get
   * @throws NotFoundException if the queue was deleted
   */
  public QueueCounterRow step(QueueEntry queue, Protection hidden, SelectorSearchState selection) {
    long id = queue.id();
    QueueStore.Locked snapshot = queues.readSnapshot(id).orElseThrow(NotFoundException::new);
    SelectorSearchState.LastSeenMessage last =
        lists
            .last(id)
            .map(SelectorSearchState.LastSeenMessage::of)
            .orElse(SelectorSearchState.LastSeenMessage.NONE);
    selection.begin(
        ByteBuffer.wrap(Sha256.of(snapshot.queue().incarnation() + hidden.headers())).getLong(),
        last.equals(selection.lastSeen()) || isStored(id, selection.lastSeen()),
        last);
    QueueSelector selector = new QueueSelector(selection.selector(), hidden);
    if (selection.place() >= last.sequence()) {
      selection.decidedThrough(last.sequence());
    } else if (selection.room() > 0 && !findsById(id, selector, selection)) {
      search(new MessageKey(id, selection.place()), selector, selection);
    }
    return snapshot.counters();
  }

  private boolean isStored(long queueId, SelectorSearchState.LastSeenMessage witness) {
    return witness.equals(SelectorSearchState.LastSeenMessage.NONE)
        || messages.messages(List.of(new MessageKey(queueId, witness.sequence()))).stream()
            .map(SelectorSearchState.LastSeenMessage::of)
            .anyMatch(witness::equals);
  }

  /**
   * A message can be stored under another id, such as its {@code _AMQ_DUPL_ID}. A search finds it.
   */
  private boolean findsById(long queueId, QueueSelector selector, SelectorSearchState selection) {
    List<QueueMessage> found =
        selector
            .messageId()
            .flatMap(id -> messages.message(new ProducerMessageId(queueId, id)))
            .stream()
            .toList();
    if (found.isEmpty() || heads.first(found, 0).read().stream().noneMatch(selector::selects)) {
      return false;
    }
    selection.add(found.get(0).sequence(), found.get(0).subqueue().priority());
    selection.endEarly();
    return true;
  }

  private void search(MessageKey after, QueueSelector selector, SelectorSearchState selection) {
    long last = selection.lastSeen().sequence();
    Optional<String> correlationId = selector.correlationId();
    if (correlationId.isEmpty()) {
      scan(after.queueId(), selector, selection);
      return;
    }
    correlations
        .next(after, last, correlationId.get(), MessageHeadReader.MAX_STEP_MESSAGES)
        .map(
            found ->
                heads.first(
                    found.messages().stream().filter(each -> !each.state().isTerminal()).toList(),
                    found.end()))
        .ifPresent(step -> decide(step, selector, selection));
  }

  /**
   * Decides the next unfinished messages. The search ends at the first match without room, and the
   * next step reads the messages behind it again. So with little room, it begins with few messages.
   */
  private void scan(long queueId, QueueSelector selector, SelectorSearchState selection) {
    Deadline end = Deadline.in(SelectorTimer.LIMIT);
    MessageVolume left = MessageHeadReader.STEP_LIMIT;
    for (long count = 2L * selection.room() + SPARE_MESSAGES; left.messages() > 0; count *= 2) {
      MessageVolume limit = left.atMost(new MessageVolume(count, left.bytes()));
      MessageHeadReader.Step step =
          heads.next(
              new MessageKey(queueId, selection.place()), selection.lastSeen().sequence(), limit);
      left = left.minus(step.volume());
      if (!decide(step, selector, selection)
          || selection.isComplete()
          || step.read().size() < limit.messages()
          || end.isOver()) {
        return;
      }
    }
  }

  /** Returns false if the room or the time has ended before the last message. */
  private static boolean decide(
      MessageHeadReader.Step step, QueueSelector selector, SelectorSearchState selection) {
    Deadline end = Deadline.in(SelectorTimer.LIMIT);
    for (MessageHeadReader.MessageWithHead read : step.read()) {
      if (selector.selects(read)) {
        if (selection.room() == 0) {
          selection.decidedThrough(read.message().sequence() - 1);
          return false;
        }
        selection.add(read.message().sequence(), read.message().subqueue().priority());
      }
      if (end.isOver() && read.message().sequence() < step.last()) {
        selection.decidedThrough(read.message().sequence());
        return false;
      }
    }
    selection.decidedThrough(step.last());
    return true;
  }
}
