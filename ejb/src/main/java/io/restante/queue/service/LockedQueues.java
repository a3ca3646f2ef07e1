package io.restante.queue.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageBody;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkParticipant;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.failure.FailureChanges;
import io.restante.engine.idempotency.StoredReceive;
import io.restante.engine.idempotency.StoredReceiveBuffer;
import io.restante.engine.resource.MessageVolume;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.intake.IntakeDrainer;
import io.restante.queue.intake.IntakeRow;
import io.restante.queue.message.AcknowledgementMark;
import io.restante.queue.message.ContradictionException;
import io.restante.queue.message.MessageBusyException;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.ReplacementTerms;
import io.restante.queue.replace.LastValueIndex;
import io.restante.queue.replace.ReplaceKey;
import io.restante.queue.store.LeasedMessageLocks;
import io.restante.queue.store.MessageBodyBuffer;
import io.restante.queue.store.MessageChangeSet;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Locks the queues of one transaction, reads the messages that its commands (write requests) need,
 * and writes their changes. Later commands of the transaction see the changes of earlier ones.
 */
public final class LockedQueues implements UnitOfWorkParticipant {
  /** The most that one node may have in the intake of a queue. */
  public static final MessageVolume MAX_INTAKE_OF_NODE = new MessageVolume(1_000, 16 << 20);

  /** The most that 32 nodes may have there together. */
  private static final MessageVolume INTAKE_HEADROOM =
      new MessageVolume(32 * MAX_INTAKE_OF_NODE.messages(), 32 * MAX_INTAKE_OF_NODE.bytes());

  private final QueueStores stores;
  private final UnitOfWork work;
  private final MessageChangeSet changes;
  private final MessageBodyBuffer bodies;
  private final FailureChanges failures;
  private final LeasedMessageLocks leased;
  private final IntakeDrainer intake;
  private final LastValueIndex replacements;
  private final Map<Long, LockedQueue> queues = new TreeMap<>();
  private final Map<Long, QueueEntry> entries = new HashMap<>();

  /** The queues whose intake matters. That of a queue with only pins does not. */
  private final Set<Long> takingIn = new TreeSet<>();

  private final Set<ProducerMessageId> expectedIds = new HashSet<>();
  private final Set<MessageKey> expectedMessages = new HashSet<>();
  private final Set<ReplaceKey> expectedKeys = new HashSet<>();
  private final Set<ReplaceKey> expectedLastValues = new HashSet<>();
  private final Set<MessageKey> expectedPins = new HashSet<>();
  private final List<AcknowledgementMark> expectedMarks = new ArrayList<>();
  private final Map<Long, MessageVolume> neededRooms = new HashMap<>();
  private final Set<Long> expectedSends = new TreeSet<>();
  private final List<ExpectedReceive> expectedReceives = new ArrayList<>();
  private final List<Long> expectedSweeps = new ArrayList<>();
  private final Map<LockedQueue, QueueReceiveBatch> receives = new HashMap<>();
  private final StoredReceiveBuffer storedReceives;
  private final Map<ProducerMessageId, MessageKey> sent = new HashMap<>();
  private boolean knowsSent;
  private boolean needsSent;
  private List<QueueStore.Locked> locked = List.of();
  private ContradictionException contradiction;

  private record ExpectedReceive(
      QueueEntry queue, ReceiveRequest request, Optional<StoredReceive.Key> key) {}

  LockedQueues(QueueStores stores, UnitOfWork work) {
    this.stores = stores;
    this.work = work;
    this.changes = new MessageChangeSet(stores.messages(), stores.places(), stores.timers());
    this.failures = new FailureChanges(stores.failures());
    this.storedReceives = new StoredReceiveBuffer(stores.receives());
    this.bodies = new MessageBodyBuffer(changes::bodies);
    this.replacements = new LastValueIndex(stores.replaceable(), changes);
    this.leased = new LeasedMessageLocks(stores.messages(), changes);
    this.intake =
        new IntakeDrainer(
            stores.intake(),
            stores.messages(),
            stores.encryption(),
            changes,
            !work.mayInsertUnchecked());
  }

  /** Returns the queues of a unit of work. */
  public static LockedQueues of(UnitOfWork work) {
    return work.participant(ResourceKind.QUEUE, LockedQueues.class);
  }

  /** Declares a queue that a command locks. */
  public void expect(QueueEntry queue) {
    entries.put(queue.id(), queue);
    takingIn.add(queue.id());
  }

  /**
   * Declares a send that only reserves room. The intake then matters only if the queue could be
   * full. The transaction that stores the message drains the intake first.
   */
  void expectReservation(QueueEntry queue, long bytes) {
    entries.put(queue.id(), queue);
    expectRoom(queue.id(), bytes);
  }

  /** Declares ids of new messages. */
  void expectIds(Collection<ProducerMessageId> ids) {
    expectedIds.addAll(ids);
  }

  /** Declares a stored message that a command finds by its id. */
  void expectStored(ProducerMessageId id) {
    expectedIds.add(id);
    needsSent = true;
  }

  /** Declares the replace key of a new message, unless it has none. */
  void expectKey(long queueId, ReplacementTerms replacement) {
    if (replacement != null) {
      expectedKeys.add(new ReplaceKey(queueId, replacement.key()));
    }
  }

  /** Declares a replace key that counts only in a queue with {@code lastValue}. */
  void expectLastValue(long queueId, ReplacementTerms replacement) {
    if (replacement != null) {
      expectedLastValues.add(new ReplaceKey(queueId, replacement.key()));
    }
  }

  /** Declares that a command stores a new message. */
  void expectSend(QueueEntry queue) {
    expect(queue);
    expectedSends.add(queue.id());
  }

  /** Declares the size of a new message. */
  void expectRoom(long queueId, long bytes) {
    neededRooms.merge(queueId, new MessageVolume(1, bytes), MessageVolume::plus);
  }

  /** Declares messages that a command settles. */
  public void expectMessages(Collection<MessageKey> keys) {
    expectedMessages.addAll(keys);
  }

  /**
   * Declares a message that a command pins or unpins. Its row needs no lock, because the only
   * transaction that could mark it is the one that has prepared its commit instead.
   */
  void expectPin(QueueEntry queue, MessageKey key) {
    entries.putIfAbsent(queue.id(), queue);
    expectedPins.add(key);
  }

  /** Declares marks that are committed. Their messages are finished before the first command. */
  public void expectMarks(Collection<AcknowledgementMark> marks) {
    expectedMarks.addAll(marks);
  }

  /** Declares that a command applies the due transitions of a queue. */
  public void expectSweep(QueueEntry queue) {
    expect(queue);
    expectedSweeps.add(queue.id());
  }

  /** Declares a receive, so that the messages for all receives are read at once. */
  void expectReceive(QueueEntry queue, ReceiveRequest request, Optional<StoredReceive.Key> key) {
    expectedReceives.add(new ExpectedReceive(queue, request, key));
    key.ifPresent(storedReceives::expect);
  }

  @Override
  public Set<Long> lock(SortedSet<Long> ids, boolean waiting) {
    locked = stores.queues().lock(ids, waiting);
    return waiting
        ? Set.of()
        : UnitOfWorkParticipant.skipped(
            ids,
            locked.stream().map(queue -> queue.counters().queueId()),
            stores.queues()::existing);
  }

  @Override
  public boolean lacks(long id) {
    return !queues.containsKey(id);
  }

  @Override
  public void read() {
    QueueTransactionContext shared =
        new QueueTransactionContext(
            stores,
            changes,
            failures,
            leased,
            intake,
            replacements,
            work.time(),
            work::afterCommit);
    for (QueueStore.Locked queue : locked) {
      long id = queue.counters().queueId();
      queues.put(id, new LockedQueue(entries.get(id), queue, remembered(queue.counters()), shared));
    }
    neededRooms.forEach(this::takeInIfNearlyFull);
    takingIn.forEach(id -> withGate(id).ifPresent(queue -> queue.admission().takeIn()));
    if (needsSent || !work.mayInsertUnchecked()) {
      findDuplicates();
    }
    readMessages();
    readReplaceable();
    storedReceives.read();
    neededRooms.forEach(this::makeRoom);
    expectedSends.forEach(
        id -> consistent(id).ifPresent(queue -> queue.admission().joinDueMessages()));
    prepareReceivesAndSweeps();
  }

  private void takeInIfNearlyFull(long queueId, MessageVolume needed) {
    MessageVolume all = needed.plus(INTAKE_HEADROOM);
    withGate(queueId)
        .filter(queue -> !queue.admission().hasRoom(all))
        .ifPresent(queue -> takingIn.add(queueId));
  }

  private void readReplaceable() {
    for (ReplaceKey key : expectedLastValues) {
      consistent(key.queueId())
          .filter(queue -> queue.policy().lastValue() != null)
          .ifPresent(queue -> expectedKeys.add(key));
    }
    replacements.read(expectedKeys);
  }

  private void prepareReceivesAndSweeps() {
    Map<LockedQueue, Integer> wanted = new LinkedHashMap<>();
    for (ExpectedReceive receive : expectedReceives) {
      if (receive.key().flatMap(storedReceives::find).isEmpty()) {
        consistent(receive.queue().id())
            .ifPresent(
                queue -> {
                  receives(queue).expect(receive.request());
                  wanted.merge(queue, receive.request().maxMessages(), Integer::sum);
                });
      }
    }
    Set<LockedQueue> swept = new LinkedHashSet<>(wanted.keySet());
    expectedSweeps.forEach(id -> consistent(id).ifPresent(swept::add));
    MultiQueueReader reads = new MultiQueueReader(stores, changes, work.now());
    if (work.time().agrees()) {
      reads.sweep(swept);
    }
    reads.readUnread(wanted);
  }

  /** Makes room for the new messages before the first command, which must not write. */
  private void makeRoom(long queueId, MessageVolume needed) {
    consistent(queueId).ifPresent(queue -> queue.admission().makeRoom(needed));
  }

  /**
   * Reads the declared messages, and finishes the marked ones. A mark changes no stamp, so in a
   * queue with a gate only the locked row tells whether a lease is still open.
   */
  private void readMessages() {
    Set<MessageKey> toLock = new HashSet<>();
    List<MessageKey> toRead = new ArrayList<>();
    for (MessageKey key : expectedMessages) {
      if (withGate(key.queueId()).isPresent()) {
        toLock.add(key);
      } else {
        rememberedLease(key).ifPresentOrElse(changes::track, () -> toRead.add(key));
      }
    }
    for (MessageKey key : expectedPins) {
      rememberedLease(key).ifPresentOrElse(changes::track, () -> toRead.add(key));
    }
    if (needsSent) {
      sent.values().stream()
          .filter(key -> withGate(key.queueId()).isPresent())
          .forEach(toLock::add);
    }
    for (AcknowledgementMark mark : expectedMarks) {
      rememberedLease(mark.message())
          .filter(message -> message.fence() == mark.fence())
          .ifPresentOrElse(
              message -> changes.track(message.withMark(mark.time())),
              () -> toRead.add(mark.message()));
    }
    stores.messages().messages(toRead).forEach(changes::track);
    // A batch never waits for a row, because it holds other queues. It could be repeated, but the
    // transaction of a caller cannot.
    leased.lock(toLock, work.isOfCaller());
    expectedMarks.forEach(mark -> finishIfMarked(mark.message()));
    toLock.forEach(this::finishIfMarked);
  }

  private void finishIfMarked(MessageKey key) {
    changes
        .find(key)
        .filter(message -> message.isMarked() && !leased.isBusy(key))
        .ifPresent(
            message ->
                withGate(key.queueId()).ifPresent(queue -> queue.leases().finishMarked(message)));
  }

  private Optional<QueueMessage> rememberedLease(MessageKey key) {
    return Optional.ofNullable(queues.get(key.queueId()))
        .flatMap(queue -> queue.memory().leased(key));
  }

  /** Returns a locked queue if it has a gate, and may be changed. */
  private Optional<LockedQueue> withGate(long queueId) {
    return consistent(queueId).filter(queue -> queue.counters().hasGate());
  }

  /** Returns a locked queue if it may be changed. */
  private Optional<LockedQueue> consistent(long queueId) {
    return Optional.ofNullable(queues.get(queueId))
        .filter(queue -> !queue.counters().isInconsistent());
  }

  /** Returns what this node remembers of a locked queue. */
  private Optional<QueueCache> remembered(QueueCounterRow counters) {
    return work.isRemembering()
        ? stores
            .memories()
            .take(
                ResourceKind.QUEUE.resource(counters.queueId()), counters.stamp(), QueueCache.class)
        : Optional.empty();
  }

  /**
   * Returns a locked queue.
   *
   * @throws NotFoundException if the queue was deleted
   * @throws RestanteException RECOVERY_REQUIRED if its counters are inconsistent
   */
  public LockedQueue queue(QueueEntry entry) {
    LockedQueue queue = queues.get(entry.id());
    if (queue == null) {
      throw new NotFoundException();
    }
    queue.counters().requireConsistent();
    return queue;
  }

  /** Returns a locked queue in any state, or nothing if it was deleted. */
  Optional<LockedQueue> find(QueueEntry entry) {
    return Optional.ofNullable(queues.get(entry.id()));
  }

  /**
   * Reads the earlier messages with the declared ids, unless this transaction has read them. The
   * first run of a batch reads them only if it must refuse a message. If it stores a message whose
   * id is taken, the insert fails, and the batch is repeated.
   */
  @Override
  public boolean findDuplicates() {
    if (knowsSent) {
      return false;
    }
    knowsSent = true;
    return readSent(expectedIds);
  }

  /** Reads the messages with these ids. Returns true if there is one. */
  boolean readSent(Collection<ProducerMessageId> ids) {
    List<QueueMessage> earlier = stores.messages().sent(ids);
    earlier.forEach(message -> addSent(changes.track(message)));
    return !earlier.isEmpty();
  }

  /** Returns the earlier message with a declared id, as far as this transaction knows it. */
  Optional<QueueMessage> sent(ProducerMessageId id) {
    return Optional.ofNullable(sent.get(id)).flatMap(changes::find);
  }

  /**
   * Returns a declared message. If another command of the transaction has sent it, it does not
   * exist yet.
   */
  QueueMessage requireStored(ProducerMessageId id) {
    QueueMessage stored =
        sent(id).filter(message -> !changes.isNew(message)).orElseThrow(() -> notStored(id));
    requireFree(stored.key());
    return stored;
  }

  private RestanteException notStored(ProducerMessageId id) {
    return queues.get(id.queueId()).admission().hasRestInIntake() && intake.has(id)
        ? new RestanteException(
            ErrorCode.CONFLICT,
            "The message waits in the intake, because the queue is full. Make room, or purge the queue.")
        : new NotFoundException();
  }

  /** Throws {@link MessageBusyException} if an application's transaction has locked a message. */
  void requireFree(MessageKey key) {
    if (leased.isBusy(key)) {
      throw new MessageBusyException();
    }
  }

  /** Returns the content of an unfinished message, or throws STORAGE_DAMAGED. */
  MessageBody content(QueueMessage message) {
    return stores.encryption().require(message, changes.body(message).orElse(null));
  }

  /** Returns true if a producer has stored a message with the same JSON in another spelling. */
  boolean hasEquivalentBody(QueueMessage earlier, String producer, EncryptedBody body) {
    return changes
        .body(earlier)
        .filter(stored -> stores.encryption().isEquivalent(earlier, stored, producer, body))
        .isPresent();
  }

  /** Requires that no prepared commit has the id of a new message. */
  void requireFreeId(QueueEntry entry, String id) {
    work.prepared().requireFreeId(entry.resource(), queue(entry).counters().reservations(), id);
  }

  /** Stores a message of a prepared commit, unless the queue has it. */
  void storePrepared(QueueEntry entry, MessageTerms terms, EncryptedBody body) {
    Map<String, byte[]> digests = new HashMap<>();
    sent(new ProducerMessageId(entry.id(), terms.messageId()))
        .ifPresent(earlier -> digests.put(earlier.messageId(), earlier.contentHash()));
    intake
        .storable(new IntakeRow(entry.id(), 0, work.now(), terms, body), digests)
        .ifPresent(row -> addSent(queue(entry).admission().store(row.terms(), row.body())));
  }

  void addSent(QueueMessage message) {
    sent.put(new ProducerMessageId(message.key().queueId(), message.messageId()), message.key());
  }

  /** Returns a message that was declared, with the changes of this transaction. */
  Optional<QueueMessage> message(MessageKey key) {
    return changes.find(key);
  }

  /** Returns the declared message of a delivery, or throws STALE_LEASE if it was deleted. */
  public QueueMessage requireDelivered(MessageKey key) {
    requireFree(key);
    return message(key)
        .orElseThrow(
            () ->
                new RestanteException(
                    ErrorCode.STALE_LEASE, "The message does not exist any more."));
  }

  /** Returns the receives of this transaction from a queue. */
  QueueReceiveBatch receives(LockedQueue queue) {
    return receives.computeIfAbsent(
        queue, first -> new QueueReceiveBatch(first, stores, changes, bodies));
  }

  /** Returns a new receive with a selector. */
  SelectorReceive selectedLeases(LockedQueue queue) {
    return new SelectorReceive(queue, stores, changes, bodies);
  }

  StoredReceiveBuffer storedReceives() {
    return storedReceives;
  }

  /**
   * Runs a decision. If it meets inconsistent counters, the transaction cannot be committed,
   * because the decision may have changed something.
   */
  public <T> T decide(Supplier<T> decision) {
    try {
      return decision.get();
    } catch (ContradictionException met) {
      contradiction = met;
      throw met;
    }
  }

  @Override
  public void addToSavepoint(UnitOfWorkSavepoint savepoint, Set<Long> ids) {
    ids.stream()
        .filter(queues::containsKey)
        .forEach(id -> queues.get(id).recorder().addToSavepoint(savepoint));
    changes.addToSavepoint(savepoint);
    failures.addToSavepoint(savepoint);
    replacements.addToSavepoint(savepoint);
    savepoint.keep(sent);
    boolean knewSent = knowsSent;
    ContradictionException earlier = contradiction;
    savepoint.onRollback(
        () -> {
          knowsSent = knewSent;
          contradiction = earlier;
        });
  }

  @Override
  public void write() {
    if (contradiction != null) {
      throw contradiction;
    }
    List<LockedQueue> modified =
        queues.values().stream().filter(queue -> queue.recorder().isModified()).toList();
    for (LockedQueue queue : modified) {
      queue.recorder().updateHeads();
      if (queue.recorder().isReceiving()) {
        receives(queue).complete();
      }
      queue.recorder().complete();
    }
    deleteVoidTimers(modified);
    changes.write();
    failures.write();
    replacements.write();
    stores.queues().saveCounters(modified.stream().map(LockedQueue::counters).toList());
    storedReceives.write();
    modified.forEach(queue -> queue.recorder().intents().forEach(work::add));
    queues.forEach(
        (id, queue) -> {
          ResourceId resource = ResourceKind.QUEUE.resource(id);
          if (queue.recorder().canLeaseMore()) {
            work.notifyConsumers(resource);
          }
          if (work.isRemembering()) {
            queue.memory().stamp(queue.counters().stamp());
            work.afterCommit(() -> stores.memories().put(resource, queue.memory()));
          }
        });
  }

  /** For a single queue, this would be one more statement, for which its client waits. */
  private static void deleteVoidTimers(List<LockedQueue> modified) {
    List<LockedQueue> emptied =
        modified.stream().filter(queue -> queue.recorder().hasOnlyVoidTimers()).toList();
    if (emptied.size() > 1) {
      emptied.forEach(queue -> queue.recorder().index().deleteTimers());
    }
  }
}
