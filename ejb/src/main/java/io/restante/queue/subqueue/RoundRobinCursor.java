package io.restante.queue.subqueue;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.resource.MessageVolume;
import io.restante.platform.database.UnionAllQuery;
import io.restante.queue.MessageState;
import io.restante.queue.Subqueue;
import io.restante.queue.message.ContradictionException;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageBodyBuffer;
import io.restante.queue.store.ReadyMessageCursor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Iterates over the messages of a queue that can be leased: by priority, and round-robin among the
 * subqueues of a priority. It merges the subqueues with the plain messages. Without subqueues, each
 * call goes to {@link ReadyMessageCursor} alone.
 */
public final class RoundRobinCursor {
  private final ReadyMessageCursor plain;
  private final SubqueueScheduler subqueues;
  private final MessageBodyBuffer bodies;
  private final Source source;
  private final Function<QueueMessage, Optional<EncryptedBody>> remembered;

  /** The subqueue of the first message, or null if that is plain. */
  private SubqueueRow current;

  /** The source of the messages of subqueues. */
  public interface Source {
    /**
     * Reads the messages of ranges, and adds their bodies to {@link MessageBodyBuffer}.
     *
     * @param largest larger bodies are not read
     */
    List<SubqueueStore.PlacedMessage> load(List<SubqueueStore.Range> ranges, long largest);
  }

  /**
   * @param remembered returns a body that this node need not read
   */
  public RoundRobinCursor(
      ReadyMessageCursor plain,
      SubqueueScheduler subqueues,
      MessageBodyBuffer bodies,
      Source source,
      Function<QueueMessage, Optional<EncryptedBody>> remembered) {
    this.remembered = remembered;
    this.plain = plain;
    this.subqueues = subqueues;
    this.bodies = bodies;
    this.source = source;
  }

  /** As {@link ReadyMessageCursor#first}. */
  public Optional<QueueMessage> first(MessageVolume wanted, MessageVolume room) {
    current = null;
    if (!subqueues.exist()) {
      return plain.first(wanted, room);
    }
    subqueues.apply();
    MessageVolume amount = plain.worthReading(wanted, room);
    for (int priority = Subqueue.HIGHEST_PRIORITY;
        priority >= 0 && amount.messages() > 0;
        priority--) {
      Optional<SubqueueRow> row = subqueues.first(priority, amount.messages());
      if (priority == Subqueue.DEFAULT_PRIORITY && row.map(this::isBehindPlain).orElse(true)) {
        Optional<QueueMessage> message = plain.first(wanted, room);
        if (message.isPresent()) {
          return message;
        }
      }
      if (row.isPresent()) {
        current = row.get();
        while (current.ready().needsRead()) {
          read(amount);
        }
        ContradictionException.unless(current.ready().size() > 0);
        return Optional.of(head());
      }
    }
    return Optional.empty();
  }

  /** As {@link ReadyMessageCursor#body}. */
  public Optional<EncryptedBody> body(MessageVolume wanted, MessageVolume room) {
    if (current == null) {
      return plain.body(wanted, room);
    }
    if (!bodies.isKnown(head())) {
      remembered
          .apply(head())
          .ifPresentOrElse(
              body -> bodies.hold(head(), body),
              () -> bodies.read(nextMessages(plain.worthReading(wanted, room))));
    }
    return bodies.body(head());
  }

  /** Ends the turn of the first message, which the caller then leases. */
  public void give() {
    if (current == null) {
      plain.give();
      if (subqueues.exist() && subqueues.turns(Subqueue.DEFAULT_PRIORITY).size() > 0) {
        subqueues.plainGoesLast();
      }
      return;
    }
    bodies.give(head());
    if (current.name().priority() == Subqueue.DEFAULT_PRIORITY && isBehindPlain(current)) {
      // There was no plain message to use this turn.
      subqueues.plainGoesLast();
    }
    subqueues.goesLast(current);
  }

  /** Passes the first message, which the caller then expires or parks. */
  public void setAside() {
    if (current == null) {
      plain.setAside();
    } else {
      plain.countAside(head());
    }
  }

  private boolean isBehindPlain(SubqueueRow row) {
    return subqueues.plainTurn() < row.turn();
  }

  private QueueMessage head() {
    return current.ready().known().iterator().next();
  }

  /** Returns the subqueues with the next turns, beginning with the current one. */
  private List<SubqueueRow> nextTurns(MessageVolume amount) {
    return subqueues.turns(current.name().priority()).known().stream()
        .limit(amount.messages())
        .toList();
  }

  /** Returns how many messages a subqueue can expect to give, if it takes turns with others. */
  private long share(SubqueueRow row, long messages, int turns) {
    return Math.min((messages + turns - 1) / turns, subqueues.freeInFlight(row));
  }

  /** Reads the next messages of the subqueues whose turns come next, with one statement. */
  private void read(MessageVolume amount) {
    List<SubqueueRow> next = nextTurns(amount);
    Map<Subqueue, LazySortedSet<QueueMessage>> lists = new HashMap<>();
    List<SubqueueStore.Range> ranges = new ArrayList<>();
    for (SubqueueRow row : next) {
      LazySortedSet<QueueMessage> ready = row.ready();
      if (ready.needsRead() && ranges.size() < UnionAllQuery.MAX_PARTS) {
        long rows =
            Math.min(ready.unread(), share(row, amount.messages() + plain.aside(), next.size()));
        ContradictionException.unless(rows > 0);
        ranges.add(new SubqueueStore.Range(row.name(), ready.next(), rows));
        lists.put(row.name(), ready);
      }
    }
    long rows = ranges.stream().mapToLong(SubqueueStore.Range::rows).sum();
    bodies.makeRoom(amount.bytes());
    List<SubqueueStore.PlacedMessage> found = source.load(ranges, amount.bytes() / rows);
    ContradictionException.unless(found.size() == rows);
    for (SubqueueStore.PlacedMessage placed : found) {
      QueueMessage message = placed.message();
      LazySortedSet<QueueMessage> ready = lists.get(message.subqueue());
      ContradictionException.unless(ready != null);
      ready.pass(placed.place());
      if (subqueues.keepsPlace(placed.place())) {
        ContradictionException.unless(
            message.state() == MessageState.READY && message.place() == placed.place());
        ready.include(placed.place(), message);
      }
    }
  }

  /** Returns the first message, and as many of the next ones as are worth reading. */
  private List<QueueMessage> nextMessages(MessageVolume amount) {
    List<SubqueueRow> next = nextTurns(amount);
    return ReadyMessageCursor.firstOf(
        amount,
        next.stream()
            .flatMap(
                row ->
                    row.ready().known().stream().limit(share(row, amount.messages(), next.size())))
            .toList());
  }
}
