package io.restante.mailbox.service;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkParticipant;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.OutcomeReport;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.store.EnvelopeDraft;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.EnvelopeStore;
import io.restante.mailbox.store.Identity;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxConfig;
import io.restante.mailbox.store.MailboxSpace;
import io.restante.mailbox.store.PageByteLimit;
import io.restante.mailbox.store.PendingEnvelopeStore;
import io.restante.mailbox.store.ReplaceKey;
import io.restante.mailbox.store.StoredEnvelope;
import io.restante.mailbox.store.Tombstone;
import io.restante.platform.config.RateLimitedLog;
import io.restante.platform.time.ClockReading;
import java.time.Instant;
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
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Locks the mailboxes of one transaction, reads the envelopes that its commands need, and writes
 * their changes. Later commands of the transaction see the changes of earlier ones.
 *
 * <p>Expired envelopes are removed before the first command, as far as the commands need their room
 * or their identities.
 */
public final class LockedMailboxes implements UnitOfWorkParticipant {
  private static final int SWEEP_SIZE = 500;
  private static final int MAX_SWEEPS = 20;

  private static final RateLimitedLog FULL_LOG =
      new RateLimitedLog(Logger.getLogger(LockedMailboxes.class));

  private final MailboxStores stores;
  private final UnitOfWork work;
  private final SenderCounters senders;
  private final References acknowledgeTo;
  private final References reportTo;
  private final ReplaceKeys replaceKeys;
  private final WakeUpIntents wakeUps;
  private final ForwardLimits forwardLimits;
  private final Set<Identity> expected = new HashSet<>();
  private final Map<Identity, MailboxAddress> finalizing = new HashMap<>();
  private final Map<Long, MailboxSpace> neededRooms = new HashMap<>();

  private final Map<Long, Mailbox> mailboxes = new HashMap<>();
  private final Map<Identity, EnvelopeHead> heads = new HashMap<>();
  private final Map<Identity, StoredEnvelope> unchecked = new HashMap<>();
  private final Set<Identity> damaged = new HashSet<>();
  private final Map<Identity, Tombstone> tombstones = new HashMap<>();
  private final Map<Identity, EnvelopeHead> quarantined = new HashMap<>();
  private final Set<Long> withNewEnvelopes = new LinkedHashSet<>();
  private final Set<Identity> expired = new HashSet<>();
  private final Map<Long, String> domainNames = new HashMap<>();
  private final SortedSet<Long> changed = new TreeSet<>();
  private final Map<Identity, StoredEnvelope> accepted = new LinkedHashMap<>();
  private final List<EnvelopeHead> toDelete = new ArrayList<>();
  private final List<EnvelopeHead> toDeleteFromQuarantine = new ArrayList<>();
  private final Map<Identity, Tombstone> newTombstones = new LinkedHashMap<>();
  private final Set<Identity> forgotten = new LinkedHashSet<>();
  private final List<ForwardedMessage> forwarded = new ArrayList<>();
  private RestanteException contradiction;

  LockedMailboxes(MailboxStores stores, UnitOfWork work) {
    this.stores = stores;
    this.work = work;
    this.senders = new SenderCounters(stores.senders());
    this.acknowledgeTo = new References(ResourceKind.MAILBOX, stores.mailboxes()::existing);
    this.reportTo = new References(ResourceKind.QUEUE, stores.reportQueues()::existing);
    this.replaceKeys = new ReplaceKeys(stores.replaceKeys());
    this.wakeUps = new WakeUpIntents(stores.wakeUps(), senders);
    this.forwardLimits = new ForwardLimits(stores.forwards(), mailboxes.keySet());
  }

  /** Returns the mailboxes of a unit of work. */
  public static LockedMailboxes of(UnitOfWork work) {
    return work.participant(ResourceKind.MAILBOX, LockedMailboxes.class);
  }

  void expectNew(Identity identity, long bytes) {
    expected.add(identity);
    neededRooms.merge(identity.mailboxId(), new MailboxSpace(1, bytes), MailboxSpace::plus);
  }

  /** Declares a new envelope that counts for the share of its sender. */
  void expectSubmitted(Identity identity, long bytes) {
    expectNew(identity, bytes);
    senders.expect(identity, bytes);
  }

  /** Declares the key of a new envelope, and so the envelope that it replaces. */
  void expectReplacing(ReplaceKey key) {
    replaceKeys.expect(key);
  }

  /** Returns the mailboxes that get acknowledgements for new envelopes. */
  References acknowledgeTo() {
    return acknowledgeTo;
  }

  /** Returns the queues that get reports for new envelopes. */
  References reportTo() {
    return reportTo;
  }

  ForwardLimits forwardLimits() {
    return forwardLimits;
  }

  /** Declares an envelope whose body no command needs. */
  public void expect(Identity identity) {
    expected.add(identity);
  }

  /** Declares envelopes that a command may finalize. Their bodies must not be damaged. */
  void expectToFinalize(MailboxAddress mailbox, Collection<Identity> identities) {
    expected.addAll(identities);
    identities.forEach(identity -> finalizing.put(identity, mailbox));
  }

  @Override
  public Set<Long> lock(SortedSet<Long> ids, boolean waiting) {
    stores.mailboxes().lock(ids, waiting).forEach(mailbox -> mailboxes.put(mailbox.id(), mailbox));
    return waiting
        ? Set.of()
        : UnitOfWorkParticipant.skipped(
            ids, mailboxes.keySet().stream(), stores.mailboxes()::existing);
  }

  @Override
  public boolean lacks(long id) {
    return !mailboxes.containsKey(id);
  }

  @Override
  public Stream<ResourceId> deletedReferences() {
    return Stream.concat(acknowledgeTo.deleted(), reportTo.deleted());
  }

  @Override
  public void read() {
    acknowledgeTo.read(mailboxes.keySet());
    reportTo.read(Set.of());
    expected.addAll(replaceKeys.read());
    long share = PageByteLimit.PULL.limit() / Math.max(1, finalizing.size());
    EnvelopeStore.LookupResult found =
        stores.envelopes().find(expected, finalizing.keySet(), share);
    found.envelopes().forEach(this::add);
    found.tombstones().forEach(tombstone -> tombstones.put(tombstone.identity(), tombstone));
    if (mailboxes.values().stream().anyMatch(Mailbox::hasQuarantined)) {
      stores.quarantine().heads(expected).forEach(head -> quarantined.put(head.identity(), head));
    }
    senders.read(mailboxes.values());
    removeExpired();
    neededRooms.forEach(this::makeRoom);
  }

  private void add(StoredEnvelope envelope) {
    EnvelopeHead head = envelope.head();
    heads.put(head.identity(), head);
    if (finalizing.containsKey(head.identity())) {
      unchecked.put(head.identity(), envelope);
    }
  }

  /** Removes expired envelopes whose identities the commands name. */
  private void removeExpired() {
    List<EnvelopeHead> found = heads.values().stream().filter(this::isToExpire).toList();
    expire(found);
    found.forEach(head -> expired.add(head.identity()));
    quarantined.values().stream()
        .filter(this::isToExpire)
        .toList()
        .forEach(this::expireQuarantined);
  }

  private boolean isToExpire(EnvelopeHead head) {
    return head.isExpired(time().deletionTime()) && isConsistent(head.mailboxId());
  }

  /** Returns true if a declared envelope was removed before the first command. */
  public boolean hasExpired(Identity identity) {
    return expired.contains(identity);
  }

  /** Removes expired envelopes if a mailbox or a share has no room for the new ones. */
  private void makeRoom(long mailboxId, MailboxSpace needed) {
    if (!isConsistent(mailboxId)) {
      return;
    }
    Mailbox mailbox = mailboxes.get(mailboxId);
    int sweeps = 0;
    while (sweeps < MAX_SWEEPS
        && !(mailbox.hasRoomFor(needed.envelopes(), needed.bytes())
            && senders.haveRoomForAll(mailbox))
        && sweepExpired(mailbox, SWEEP_SIZE) > 0) {
      sweeps++;
    }
  }

  private boolean isConsistent(long mailboxId) {
    return exists(mailboxId) && !mailboxes.get(mailboxId).isInconsistent();
  }

  public Instant now() {
    return work.now();
  }

  public ClockReading time() {
    return work.time();
  }

  /**
   * Returns a locked mailbox.
   *
   * @throws NotFoundException if the mailbox was deleted
   * @throws RestanteException RECOVERY_REQUIRED if its counters are inconsistent
   */
  public Mailbox mailbox(long id) {
    Mailbox mailbox = mailboxes.get(id);
    if (mailbox == null) {
      throw new NotFoundException();
    }
    mailbox.requireConsistent();
    return mailbox;
  }

  /** Returns true if a locked mailbox has a forward. Fails as {@link #mailbox} does. */
  public boolean isForwarded(long mailboxId) {
    return mailbox(mailboxId).isForwarded();
  }

  public boolean exists(long mailboxId) {
    return mailboxes.containsKey(mailboxId);
  }

  Optional<EnvelopeHead> pending(Identity identity) {
    return Optional.ofNullable(heads.get(identity));
  }

  /** Returns true if a declared envelope that was read without a lock is still pending. */
  public boolean isPending(EnvelopeHead read) {
    return pending(read.identity()).filter(head -> head.sequence() == read.sequence()).isPresent();
  }

  /** Commits an envelope that {@link #isPending}. */
  public void commit(EnvelopeHead envelope) {
    finalizeWith(envelope, Tombstone.committed(envelope, time().laterTime()));
  }

  /** Does the same for an envelope whose message this transaction stores in a queue. */
  public void commitForwarded(EnvelopeHead envelope, ForwardedMessage message) {
    commit(envelope);
    forwarded.add(message);
  }

  Optional<EnvelopeHead> quarantined(Identity identity) {
    return Optional.ofNullable(quarantined.get(identity));
  }

  Optional<Tombstone> tombstone(Identity identity) {
    return Optional.ofNullable(tombstones.get(identity));
  }

  /** Requires that no prepared commit has the identity of a new envelope. */
  void requireFree(Identity identity) {
    long id = identity.mailboxId();
    work.prepared()
        .requireFreeId(
            ResourceKind.MAILBOX.resource(id), mailbox(id).reservations(), identity.inMailbox());
  }

  /** Reads the name of the domain of a locked mailbox. */
  String domainOf(Mailbox mailbox) {
    return domainNames.computeIfAbsent(
        mailbox.domainId(), id -> stores.mailboxes().address(mailbox.id()).orElseThrow().domain());
  }

  MailboxConfig config() {
    return stores.config();
  }

  /**
   * Requires that the mailbox, and the share of the sender, have room for an envelope.
   *
   * @param room the room that the envelope needs
   * @param domain the domain of the mailbox, for the log. The name of a mailbox is personal
   * @throws RestanteException MAILBOX_FULL if one has none. The error does not say which
   */
  void requireRoom(
      Mailbox mailbox, EnvelopeDraft draft, MailboxSpace room, Supplier<String> domain) {
    if (room.equals(MailboxSpace.NONE)) {
      return;
    }
    boolean isWithinShare =
        draft.kind() == EnvelopeKind.ACK || senders.hasRoom(mailbox, draft.sender(), room);
    if (!isWithinShare || !mailbox.hasRoomFor(room.envelopes(), room.bytes())) {
      String name = domain.get();
      FULL_LOG.warn(
          name,
          () ->
              "A mailbox in the domain %s refuses an envelope: MAILBOX_FULL. %s To find it, run: restantectl list mailboxes --domain %s"
                  .formatted(
                      name,
                      isWithinShare ? "It has no room." : "The sender has used its share.",
                      name));
      throw new RestanteException(
          ErrorCode.MAILBOX_FULL,
          "The mailbox is full. Repeat the request later.",
          config().fullRetryAfter());
    }
  }

  /** Returns the room that a new envelope adds, if it replaces a pending one at once. */
  MailboxSpace addedRoom(Mailbox mailbox, EnvelopeDraft draft) {
    return draft
        .replaceKey(mailbox.id())
        .flatMap(replaceKeys::holder)
        .flatMap(this::pending)
        .map(old -> new MailboxSpace(0, Math.max(0, draft.body().length() - old.bodyBytes())))
        .orElseGet(draft::room);
  }

  /** Removes up to {@code limit} expired envelopes of the mailbox. Returns how many. */
  public int sweepExpired(Mailbox mailbox, int limit) {
    writeEnvelopes();
    List<EnvelopeHead> found = stores.pending().expired(mailbox.id(), time().deletionTime(), limit);
    expire(found);
    writeEnvelopes();
    return found.size();
  }

  /** Removes up to {@code limit} expired envelopes from quarantine. Returns how many. */
  public int sweepQuarantine(Mailbox mailbox, int limit) {
    if (!mailbox.hasQuarantined()) {
      return 0;
    }
    writeEnvelopes();
    List<EnvelopeHead> found =
        stores.quarantine().expired(mailbox.id(), time().deletionTime(), limit);
    found.forEach(this::expireQuarantined);
    writeEnvelopes();
    return found.size();
  }

  private void expireQuarantined(EnvelopeHead envelope) {
    removeQuarantined(envelope);
    recordExpiry(envelope);
  }

  /**
   * Deletes a quarantined envelope. If its sender waits for a report, it is discarded. Otherwise
   * its identity can be used again.
   */
  public void dropQuarantined(EnvelopeHead envelope) {
    removeQuarantined(envelope);
    if (envelope.reportTo() != null) {
      record(envelope, Tombstone.discarded(envelope, DiscardReason.OTHER, time().laterTime()));
    }
  }

  private void removeQuarantined(EnvelopeHead envelope) {
    quarantined.remove(envelope.identity());
    toDeleteFromQuarantine.add(envelope);
    replaceKeys.remove(envelope);
  }

  /**
   * Stores a new envelope, and replaces the envelope with its declared key. The caller has checked
   * that the mailbox allows it and has room.
   */
  EnvelopeHead accept(Mailbox mailbox, EnvelopeDraft draft) {
    return accept(mailbox, draft, false);
  }

  /** Does the same for an envelope whose request may be a broadcast: see {@link WakeUpIntents}. */
  EnvelopeHead accept(Mailbox mailbox, EnvelopeDraft draft, boolean isBroadcast) {
    Optional<Identity> holder = draft.replaceKey(mailbox.id()).flatMap(replaceKeys::holder);
    EnvelopeHead replaced = holder.flatMap(this::pending).orElse(null);
    holder.ifPresent(this::replace);
    wakeUps.add(mailbox, draft, isBroadcast);
    StoredEnvelope envelope =
        mailbox.accept(draft, time().laterTime(), config().maxTtl(), replaced);
    EnvelopeHead head = envelope.head();
    accepted.put(head.identity(), envelope);
    heads.put(head.identity(), head);
    senders.add(mailbox, head);
    changed.add(mailbox.id());
    withNewEnvelopes.add(mailbox.id());
    replaceKeys.add(head);
    return head;
  }

  /** Replaces a quarantined envelope too, because its release would deliver an outdated body. */
  private void replace(Identity old) {
    Instant now = time().laterTime();
    pending(old).ifPresent(head -> finalizeWith(head, Tombstone.replaced(head, now)));
    quarantined(old)
        .ifPresent(
            head -> {
              removeQuarantined(head);
              record(head, Tombstone.replaced(head, now));
            });
  }

  /**
   * Replaces a pending envelope with a tombstone. Returns true if its sender gets an
   * acknowledgement.
   */
  boolean finalizeWith(EnvelopeHead envelope, Tombstone tombstone) {
    removePending(envelope);
    replaceKeys.remove(envelope);
    record(envelope, tombstone);
    return acknowledge(tombstone);
  }

  /** Stores the tombstone of a removed envelope, and its report if the sender asked for one. */
  private void record(EnvelopeHead envelope, Tombstone tombstone) {
    newTombstones.put(tombstone.identity(), tombstone);
    tombstones.put(tombstone.identity(), tombstone);
    if (envelope.reportTo() != null) {
      OutcomeReport report = tombstone.report(mailbox(envelope.mailboxId()).name());
      work.add(
          new ReportOutboxEvent(
                  envelope.reportTo(), envelope.sender(), envelope.mailboxId(), report)
              .intent(now()));
    }
  }

  /** Only an envelope with a report gets a tombstone, so that a retry causes no second report. */
  private void recordExpiry(EnvelopeHead envelope) {
    if (envelope.reportTo() != null) {
      record(envelope, Tombstone.expired(envelope, time().laterTime()));
    }
  }

  /**
   * Sends an acknowledgement if the sender asked for it and the mailbox allows it. Returns true if
   * it is sent.
   */
  boolean acknowledge(Tombstone tombstone) {
    Mailbox mailbox = mailbox(tombstone.identity().mailboxId());
    boolean wanted = tombstone.acknowledgeTo() != null && mailbox.sendsAcknowledgements();
    if (wanted) {
      work.add(
          new AcknowledgementOutboxEvent(
                  tombstone.acknowledgeTo(),
                  mailbox.acknowledgerTo(tombstone.identity().sender()),
                  tombstone.identity().messageId())
              .intent(now()));
    }
    return wanted;
  }

  /** Deletes a tombstone, so that its identity can be used again. */
  void forget(Tombstone tombstone) {
    Identity identity = tombstone.identity();
    tombstones.remove(identity);
    if (newTombstones.remove(identity) == null) {
      forgotten.add(identity);
    }
  }

  /** Removes pending envelopes, and counts them as expired. */
  public void expire(List<EnvelopeHead> envelopes) {
    for (EnvelopeHead envelope : envelopes) {
      removePending(envelope);
      replaceKeys.remove(envelope);
      recordExpiry(envelope);
      mailbox(envelope.mailboxId()).countExpired();
      work.afterCommit(stores.expired()::increment);
    }
  }

  /** Counts an envelope that was released from quarantine. */
  public void readmit(EnvelopeHead envelope) {
    mailbox(envelope.mailboxId()).readmit(envelope);
    senders.add(mailbox(envelope.mailboxId()), envelope);
    changed.add(envelope.mailboxId());
    work.notifyConsumers(ResourceKind.MAILBOX.resource(envelope.mailboxId()));
  }

  /** Returns the oldest pending envelopes, with the changes of this transaction. */
  List<StoredEnvelope> oldest(Mailbox mailbox, int limit) {
    writeEnvelopes();
    return stores
        .pending()
        .pending(
            new PendingEnvelopeStore.Range(
                mailbox.id(),
                mailbox.firstSequence() - 1,
                mailbox.nextSequence(),
                null,
                limit,
                PageByteLimit.DRAIN.limit() / limit),
            time().expiryTime());
  }

  /**
   * Returns envelopes of one mailbox with their bodies, by ascending sequence.
   *
   * @throws RestanteException STORAGE_DAMAGED if a body is damaged
   */
  List<PendingEnvelope> open(MailboxAddress mailbox, List<StoredEnvelope> envelopes) {
    return stores.decryption().open(mailbox, envelopes);
  }

  /**
   * Returns true if the body of an envelope is damaged that was declared to be finalized.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node lacks its key
   */
  boolean isDamaged(EnvelopeHead envelope) {
    Identity identity = envelope.identity();
    StoredEnvelope stored = unchecked.get(identity);
    if (stored != null) {
      if (stores.decryption().isDamaged(finalizing.get(identity), stored)) {
        damaged.add(identity);
      }
      unchecked.remove(identity);
    }
    return damaged.contains(identity);
  }

  @Override
  public void addToSavepoint(UnitOfWorkSavepoint savepoint, Set<Long> ids) {
    ids.stream().filter(this::exists).forEach(id -> mailboxes.get(id).addToSavepoint(savepoint));
    senders.addToSavepoint(savepoint);
    wakeUps.addToSavepoint(savepoint);
    replaceKeys.addToSavepoint(savepoint);
    savepoint.keep(heads);
    savepoint.keep(tombstones);
    savepoint.keep(withNewEnvelopes);
    savepoint.keep(changed);
    savepoint.keep(accepted);
    savepoint.keep(toDelete);
    savepoint.keep(quarantined);
    savepoint.keep(toDeleteFromQuarantine);
    savepoint.keep(newTombstones);
    savepoint.keep(forgotten);
    savepoint.keep(forwarded);
    RestanteException earlier = contradiction;
    savepoint.onRollback(() -> contradiction = earlier);
  }

  @Override
  public void write() {
    if (contradiction != null) {
      throw contradiction;
    }
    senders.write();
    replaceKeys.write();
    writeEnvelopes();
    stores.envelopes().deleteTombstones(forgotten);
    forgotten.clear();
    stores.envelopes().insertTombstones(newTombstones.values());
    newTombstones.clear();
    if (!forwarded.isEmpty()) {
      stores.forwards().record(forwarded);
      forwarded.clear();
    }
    List<Mailbox> modified = changed.stream().map(mailboxes::get).toList();
    modified.stream().filter(Mailbox::needsFirstSequence).forEach(this::updateFirstSequence);
    stores.mailboxes().saveCounters(modified);
    changed.clear();
    wakeUps.write(mailboxes, work);
    withNewEnvelopes.forEach(id -> work.notifyConsumers(ResourceKind.MAILBOX.resource(id)));
    withNewEnvelopes.stream()
        .filter(id -> mailboxes.get(id).isForwarded())
        .forEach(id -> work.afterCommit(() -> stores.forwards().wake(id)));
  }

  /** Removes a pending envelope without a tombstone. It keeps its {@link ReplaceKey}. */
  public void removePending(EnvelopeHead envelope) {
    Mailbox mailbox = mailbox(envelope.mailboxId());
    try {
      mailbox.release(envelope);
    } catch (RestanteException refusal) {
      contradiction = refusal;
      throw refusal;
    }
    changed.add(mailbox.id());
    senders.subtract(mailbox, envelope);
    heads.remove(envelope.identity());
    unchecked.remove(envelope.identity());
    if (accepted.remove(envelope.identity()) == null) {
      toDelete.add(envelope);
    }
  }

  private void updateFirstSequence(Mailbox mailbox) {
    mailbox.setFirstSequence(
        stores
            .pending()
            .firstSequence(mailbox.id(), mailbox.firstSequence())
            .orElse(mailbox.nextSequence()));
  }

  /** Deletes before it inserts, because a new envelope may have the identity of an expired one. */
  private void writeEnvelopes() {
    stores.envelopes().delete(toDelete);
    toDelete.clear();
    if (!toDeleteFromQuarantine.isEmpty()) {
      stores.quarantine().remove(toDeleteFromQuarantine);
      toDeleteFromQuarantine.clear();
    }
    stores.envelopes().insert(accepted.values());
    accepted.clear();
  }
}
