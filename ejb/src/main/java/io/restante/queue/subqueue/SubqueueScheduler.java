package io.restante.queue.subqueue;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.queue.MessageState;
import io.restante.queue.QueuePolicy;
import io.restante.queue.Subqueue;
import io.restante.queue.message.ContradictionException;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.SubqueueTurns;
import io.restante.queue.store.MessageIndex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Schedules the subqueues of a locked queue round-robin. A subqueue has the messages with one
 * priority and fairness key. The scheduler does not hold those with the default priority and no
 * fairness key. Invariant: a subqueue has a turn exactly if it has a ready message and its fairness
 * key is below the in-flight limit.
 *
 * <p>Sends and settlements only note their changes, so a {@link UnitOfWorkSavepoint} can undo them.
 * {@link #apply} reads the rows of all their keys at once. The tables change only in {@link
 * #write}, after the last command.
 */
public final class SubqueueScheduler implements MessageIndex.SubqueueListener {
  private final QueueCounterRow counters;
  private final SubqueueStore store;
  private final long limit;
  private final SubqueueTurns stored;
  private final List<Change> noted = new ArrayList<>();
  private final SubqueueCache known;
  private final Set<SubqueueRow> changed = new LinkedHashSet<>();
  private final Map<Long, QueueMessage> addedPlaces = new LinkedHashMap<>();
  private final Map<Long, QueueMessage> removedPlaces = new LinkedHashMap<>();
  private long plainTurn;
  private boolean plainTurnChanged;

  /**
   * What a transition adds to the counts of a subqueue: -1, 0 or 1.
   *
   * @param message the message with the place that it gets or loses
   */
  private record Change(QueueMessage message, int ready, int inFlight) {}

  public SubqueueScheduler(
      QueueCounterRow counters, QueuePolicy policy, SubqueueStore store, SubqueueCache known) {
    this.known = known;
    int most = Objects.requireNonNullElse(policy.maxInFlightPerKey(), 0);
    this.counters = counters;
    this.store = store;
    this.limit = most == 0 ? Long.MAX_VALUE : most;
    this.stored = counters.turns();
    this.plainTurn = stored.plain();
  }

  public void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    savepoint.keep(noted);
  }

  @Override
  public void add(QueueMessage message) {
    noted.add(new Change(message, 1, 0));
  }

  @Override
  public void change(QueueMessage before, QueueMessage after, boolean strict) {
    int inFlight = count(after, MessageState.LEASED) - count(before, MessageState.LEASED);
    if (before.state() == MessageState.READY) {
      if (!strict || withoutPlace(List.of(before)).isEmpty()) {
        noted.add(new Change(before, -1, inFlight));
      }
    } else {
      int ready = strict ? 0 : count(after, MessageState.READY);
      if (ready != 0 || inFlight != 0) {
        noted.add(new Change(after, ready, inFlight));
      }
    }
  }

  @Override
  public List<QueueMessage> withoutPlace(List<QueueMessage> ready) {
    List<QueueMessage> unknown = ready.stream().filter(message -> !knows(message)).toList();
    Set<Long> places = store.existingPlaces(counters.queueId(), unknown);
    return unknown.stream().filter(message -> !places.contains(message.place())).toList();
  }

  /** Applies the noted changes in their order. Returns true if more messages can be leased. */
  public boolean apply() {
    if (noted.isEmpty()) {
      return false;
    }
    readKeys(noted.stream().map(change -> change.message().subqueue()).toList());
    boolean more = false;
    for (Change change : noted) {
      SubqueueRow row = known.row(change.message().subqueue());
      count(row, change);
      more |= reviewTurns(row) || (change.ready() > 0 && row.turn() != null);
    }
    noted.clear();
    return more;
  }

  /** Returns true if one more message of a key may be leased. All changes must be applied. */
  public boolean hasRoomFor(Subqueue name) {
    if (name.fairnessKey() == null || limit == Long.MAX_VALUE) {
      return true;
    }
    readKeys(List.of(name));
    return known.ofKey(name).stream().mapToLong(SubqueueRow::inFlight).sum() < limit;
  }

  /** Writes the changed rows, and their summary into the counters. */
  public void write() {
    if (changed.isEmpty() && !plainTurnChanged) {
      return;
    }
    long queueId = counters.queueId();
    List<SubqueueRow> kept = changed.stream().filter(row -> !row.isEmpty()).toList();
    List<SubqueueRow> gone =
        changed.stream().filter(row -> row.isEmpty() && row.isStored()).toList();
    store.writePlaces(queueId, addedPlaces.values(), removedPlaces.values());
    store.write(queueId, kept, gone);
    counters.turns(
        new SubqueueTurns(
            stored.subqueues() + kept.stream().filter(row -> !row.isStored()).count() - gone.size(),
            plainTurn,
            IntStream.range(0, SubqueueTurns.PRIORITIES).mapToObj(this::summary).toList()));
  }

  /** Returns false if the queue has only plain messages. */
  boolean exist() {
    return stored.subqueues() > 0 || !known.isEmpty();
  }

  /** Returns the turns of a priority. */
  LazySortedSet<SubqueueRow> turns(int priority) {
    return known.turns(priority, stored);
  }

  /**
   * Returns the subqueue that has the first turn of a priority, or nothing.
   *
   * @param wanted how many turns are worth reading
   */
  Optional<SubqueueRow> first(int priority, long wanted) {
    LazySortedSet<SubqueueRow> all = turns(priority);
    while (all.needsRead()) {
      List<SubqueueRow> read =
          store.turns(counters.queueId(), priority, all.next(), Math.min(wanted, all.unread()));
      ContradictionException.unless(!read.isEmpty());
      read.stream()
          .filter(row -> row.name().priority() == priority)
          .map(SubqueueRow::turn)
          .sorted()
          .forEach(all::pass);
      known.include(read, stored);
    }
    return all.known().stream().findFirst();
  }

  /** Returns true if a place in the table is that of a message which is still ready. */
  boolean keepsPlace(long place) {
    return !removedPlaces.containsKey(place);
  }

  /** Returns how many more messages of the key of a subqueue may be leased. */
  long freeInFlight(SubqueueRow row) {
    return row.name().fairnessKey() == null
        ? Long.MAX_VALUE
        : limit - known.ofKey(row.name()).stream().mapToLong(SubqueueRow::inFlight).sum();
  }

  long plainTurn() {
    return plainTurn;
  }

  /** Gives the last turn to the plain messages. */
  void plainGoesLast() {
    plainTurn = counters.takeSequence();
    plainTurnChanged = true;
  }

  /** Gives the last turn to a subqueue. */
  void goesLast(SubqueueRow row) {
    endTurn(row);
    row.turn(counters.takeSequence());
    turns(row.name().priority()).add(row.turn(), row);
  }

  private void endTurn(SubqueueRow row) {
    if (row.turn() != null) {
      turns(row.name().priority()).remove(row.turn());
      row.turn(null);
    }
    changed.add(row);
  }

  private void count(SubqueueRow row, Change change) {
    QueueMessage message = change.message();
    long place = message.place();
    if (change.ready() > 0) {
      row.ready().add(place, message);
      addedPlaces.put(place, message);
    } else if (change.ready() < 0) {
      row.ready().remove(place);
      if (addedPlaces.remove(place) == null) {
        removedPlaces.put(place, message);
      }
    }
    row.addInFlight(change.inFlight());
    changed.add(row);
    ContradictionException.unless(row.ready().size() >= 0 && row.inFlight() >= 0);
  }

  /** Gives and takes the turns of the key of a subqueue. Returns true if it has given one. */
  private boolean reviewTurns(SubqueueRow ofKey) {
    boolean free = freeInFlight(ofKey) > 0;
    boolean given = false;
    for (SubqueueRow row : known.ofKey(ofKey.name())) {
      boolean due = free && row.ready().size() > 0;
      if (due && row.turn() == null) {
        goesLast(row);
        given = true;
      } else if (!due && row.turn() != null) {
        endTurn(row);
      }
    }
    return given;
  }

  private void readKeys(List<Subqueue> names) {
    List<String> missing =
        names.stream()
            .filter(name -> !known.hasKey(name))
            .map(SubqueueStore::key)
            .distinct()
            .toList();
    if (!missing.isEmpty() && known.storedRows() < stored.subqueues()) {
      known.include(store.ofKeys(counters.queueId(), missing), stored);
    }
  }

  private boolean knows(QueueMessage message) {
    return known.ofKey(message.subqueue()).stream()
        .anyMatch(row -> row.ready().knows(message.place()));
  }

  private SubqueueTurns.PriorityTurns summary(int priority) {
    LazySortedSet<SubqueueRow> all = turns(priority);
    return all.size() == 0
        ? SubqueueTurns.PriorityTurns.NONE
        : new SubqueueTurns.PriorityTurns(all.size(), all.first());
  }

  private static int count(QueueMessage message, MessageState state) {
    return message.state() == state ? 1 : 0;
  }
}
