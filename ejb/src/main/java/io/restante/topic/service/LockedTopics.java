package io.restante.topic.service;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkParticipant;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.resource.MessageVolume;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.topic.TopicSettings;
import io.restante.topic.WhenFull;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventId;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.EventTotals;
import io.restante.topic.store.StoredEvent;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicEntry;
import io.restante.topic.store.TopicStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Locks the topics of one transaction, and deduplicates and writes the events that its commands
 * publish. Later commands of the transaction see the events of earlier ones.
 */
public final class LockedTopics implements UnitOfWorkParticipant {

  private static final Logger LOG = Logger.getLogger(LockedTopics.class);

  private final TopicStore store;
  private final EventStore events;
  private final TopicTruncation truncation;
  private final EventEncryption encryption;
  private final UnitOfWork work;
  private final Map<Long, LockedTopic> topics = new TreeMap<>();
  private final List<EventDraft> declared = new ArrayList<>();
  private final List<EventDraft> prepared = new ArrayList<>();
  private final Map<EventId, StoredEvent> published = new HashMap<>();
  private final Map<EventId, Long> lastOfKeys = new HashMap<>();
  private final Map<StoredEvent, EncryptedBody> added = new LinkedHashMap<>();
  private final Set<Long> purged = new HashSet<>();
  private List<TopicStore.Locked> locked = List.of();
  private boolean knowsPublished;

  /** The number of the transaction, for all events that it publishes. */
  private long transaction;

  LockedTopics(
      TopicStore store,
      EventStore events,
      TopicTruncation truncation,
      EventEncryption encryption,
      UnitOfWork work) {
    this.encryption = encryption;
    this.store = store;
    this.events = events;
    this.truncation = truncation;
    this.work = work;
  }

  /** Returns the topics of a unit of work. */
  static LockedTopics of(UnitOfWork work) {
    return work.participant(ResourceKind.TOPIC, LockedTopics.class);
  }

  /** Declares an event that a command will publish. */
  void expect(EventDraft event) {
    declared.add(event);
  }

  /** Declares an event that has its room already. */
  void expectPrepared(EventDraft event) {
    prepared.add(event);
  }

  @Override
  public Set<Long> lock(SortedSet<Long> ids, boolean waiting) {
    locked = store.lock(ids, waiting);

    // The last number was drawn after all topics were locked.
    transaction = locked.isEmpty() ? 0 : locked.get(locked.size() - 1).transaction();
    return waiting
        ? Set.of()
        : UnitOfWorkParticipant.skipped(
            ids, locked.stream().map(topic -> topic.counters().topicId()), store::existing);
  }

  @Override
  public boolean lacks(long id) {
    return !topics.containsKey(id);
  }

  @Override
  public void read() {
    locked.forEach(topic -> topics.put(topic.counters().topicId(), new LockedTopic(topic)));
    if (!work.mayInsertUnchecked()) {
      findDuplicates();
    }
    lastOfKeys.putAll(
        events.lastOfKeys(
            declared.stream()
                .filter(event -> event.expected().keyPosition() != null)
                .map(EventDraft::keyOfTopic)
                .distinct()
                .toList()));
    topics.values().forEach(this::findDroppable);
  }

  /**
   * Finds the oldest events of a topic that may drop them, if the declared events do not fit. They
   * are removed only if an event that is stored needs their room.
   */
  private void findDroppable(LockedTopic topic) {
    TopicCounters counters = topic.counters();
    TopicSettings settings = topic.settings();
    if (settings.whenFull() == WhenFull.REFUSE) {
      return;
    }
    List<EventDraft> expected =
        declared.stream().filter(event -> event.topic().id() == counters.topicId()).toList();
    MessageVolume reserved = topic.reservations().all();
    int number = expected.size() + (int) reserved.messages();
    long bytes = expected.stream().mapToLong(EventDraft::bytes).sum() + reserved.bytes();
    if (!counters.hasRoom(number, bytes, settings)) {
      topic.allowToDrop(truncation.forRoom(counters, settings, number, bytes));
    }
  }

  /**
   * Returns a locked topic.
   *
   * @throws NotFoundException if the topic was deleted
   * @throws RestanteException RECOVERY_REQUIRED if its counters are inconsistent
   */
  LockedTopic topic(TopicEntry entry) {
    LockedTopic topic = topics.get(entry.id());
    if (topic == null) {
      throw new NotFoundException();
    }
    topic.counters().requireConsistent();
    return topic;
  }

  /**
   * Reads the earlier events with the declared ids, unless this transaction has read them. The
   * first run of a batch reads them only if it must refuse an event. If it stores an event whose id
   * is taken, the insert fails, and the batch is repeated.
   */
  @Override
  public boolean findDuplicates() {
    if (knowsPublished) {
      return false;
    }
    knowsPublished = true;
    List<StoredEvent> earlier =
        events.published(
            Stream.concat(declared.stream(), prepared.stream())
                .map(EventDraft::id)
                .distinct()
                .toList());
    earlier.forEach(event -> published.put(new EventId(event.topicId(), event.eventId()), event));
    return !earlier.isEmpty();
  }

  /** Returns the earlier event with this id, as far as this transaction knows it. */
  Optional<StoredEvent> published(EventId id) {
    return Optional.ofNullable(published.get(id));
  }

  /** Returns true if an event repeats an earlier one in another spelling of its JSON. */
  boolean isEquivalent(StoredEvent earlier, EventDraft event) {
    if (!earlier.type().equals(event.type()) || !Objects.equals(earlier.key(), event.key())) {
      return false;
    }
    EncryptedBody stored =
        added.containsKey(earlier)
            ? added.get(earlier)
            : events.bodies(earlier.topicId(), List.of(earlier.position())).get(earlier.position());
    return stored != null && encryption.isEquivalent(earlier, stored, event.body());
  }

  /** Returns the position of the last retained event of a declared key, or 0 if there is none. */
  long lastOfKey(EventDraft event) {
    long last = Optional.ofNullable(lastOfKeys.get(event.keyOfTopic())).orElse(0L);
    return last < topics.get(event.topic().id()).counters().firstPosition() ? 0 : last;
  }

  /** Requires room for an event, and that no prepared commit has its id. Changes nothing. */
  void requireStorable(EventDraft event) {
    LockedTopic topic = topics.get(event.topic().id());
    work.prepared().requireFreeId(event.topic().resource(), topic.reservations(), event.eventId());
    topic.requireRoom(event.bytes());
  }

  /** Drops the events whose room the reserved ones need. At their finish, it could be too late. */
  void makeRoomForReserved(TopicEntry entry) {
    if (topic(entry).makeRoom(0, 0)) {
      topic(entry).keepLatest(truncation);
      purged.add(entry.id());
    }
  }

  /** Stores an event whose id is new. */
  StoredEvent publish(EventDraft event) {
    requireStorable(event);
    topics.get(event.topic().id()).makeRoom(1, event.bytes());
    return store(event);
  }

  /**
   * Stores an event of a prepared commit, unless the topic has it. A generated id is taken only if
   * its sender has used it for another event, before its commit.
   */
  void storePrepared(EventDraft event) {
    StoredEvent earlier = published.get(event.id());
    if (earlier == null) {
      store(event);
    } else if (!event.digest().recognizes(earlier.contentHash())) {
      String id = UuidCreator.getTimeOrderedEpochFast().toString();
      LOG.warnf(
          "Another event of the topic with the id %d has taken the generated id %s. The event of the application gets the id %s.",
          event.topic().id(), event.eventId(), id);
      store(
          event.with(id, encryption.encryptFor(id, event.id(), event.body()).orElse(event.body())));
    }
  }

  private StoredEvent store(EventDraft event) {
    LockedTopic topic = topics.get(event.topic().id());
    EventTotals totals = topic.add(event.bytes(), work.time().laterTime());
    StoredEvent stored =
        new StoredEvent(
            event.topic().id(),
            event.eventId(),
            event.digest().toBytes(),
            event.type(),
            event.key(),
            event.bytes(),
            totals,
            transaction,
            event.nullPayload(),
            topic.filterHeaders().select(event.headers()));
    published.put(event.id(), stored);
    if (event.key() != null) {
      lastOfKeys.put(event.keyOfTopic(), stored.position());
    }
    added.put(stored, event.body());
    return stored;
  }

  Purged purge(TopicEntry entry, TopicPurge purge) {
    Purged result = topic(entry).purge(purge, truncation);
    purged.add(entry.id());
    return result;
  }

  @Override
  public void addToSavepoint(UnitOfWorkSavepoint savepoint, Set<Long> ids) {
    savepoint.keep(purged);
    savepoint.keep(published);
    savepoint.keep(lastOfKeys);
    savepoint.keep(added);
    boolean knew = knowsPublished;
    savepoint.onRollback(() -> knowsPublished = knew);
    topics.forEach(
        (id, topic) -> {
          if (ids.contains(id)) {
            topic.addToSavepoint(savepoint);
          }
        });
  }

  @Override
  public void write() {
    events.insert(added);
    List<Long> changed = added.keySet().stream().map(StoredEvent::topicId).distinct().toList();
    changed.forEach(id -> topics.get(id).keepLatest(truncation));
    store.save(
        Stream.concat(changed.stream(), purged.stream())
            .distinct()
            .map(id -> topics.get(id).counters())
            .toList());
    changed.forEach(id -> work.notifyConsumers(ResourceKind.TOPIC.resource(id)));
    added.clear();
    purged.clear();
  }
}
