package io.restante.topic.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.ContentDeletion;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.ResourceKind;
import io.restante.engine.resource.RetiredSequenceStore;
import io.restante.engine.resource.SequencedState;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Ids;
import io.restante.platform.database.AfterCommitAction;
import io.restante.platform.job.RetrySignals;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.precondition.SettingsTag;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicSettings;
import io.restante.topic.TopicState;
import io.restante.topic.group.GroupDirectory;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.service.Purged;
import io.restante.topic.service.TopicPurge;
import io.restante.topic.service.TopicTruncation;
import io.restante.topic.store.LatestEventStore;
import io.restante.topic.store.LatestEventTotals;
import io.restante.topic.store.Topic;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicDirectory;
import io.restante.topic.store.TopicStore;
import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The administration of topics. Each change locks the counters of the topic. If two requests create
 * the same topic at once, the second one violates the unique name. It is repeated, and finds the
 * topic.
 */
@Stateless
public class TopicAdministration {
  @Inject private RetiredSequenceStore retired;
  @Inject private TopicStore store;
  @Inject private LatestEventStore latest;
  @Inject private TopicTruncation truncation;
  @Inject private GroupStore groups;
  @Inject private TopicDirectory directory;
  @Inject private GroupDirectory groupDirectory;
  @Inject private DomainService domains;
  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;
  @Inject private AuditTrail audit;
  @Inject private RetrySignals retries;
  @Inject private Clock clock;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /**
   * Creates or changes a topic.
   *
   * @param settings returns the new settings for the present ones, or for the default
   * @param protection null to keep the present one
   */
  public UpsertResult<TopicState> put(
      Caller caller,
      TopicAddress address,
      UnaryOperator<TopicSettings> settings,
      Protection protection,
      Precondition precondition) {
    requireManager(caller, address);
    Optional<Topic> present = lock(address, precondition);
    Protection before = present.map(Topic::protection).orElse(Protection.NONE);
    Protection after = protectedContent.change(caller, address, before, protection);
    if (present.isPresent()) {
      String detail = ProtectedContent.describe(before, after);
      Topic topic = present.get();
      TopicSettings earlier = topic.settings();
      apply(topic, settings);
      topic.protect(after);
      directory.changed(topic.id());
      audit.record(
          entry(caller, "topic.change", address)
              .withDetail(detail)
              .withChanges(earlier, topic.settings())
              .withChange("protected", before, after));
      return UpsertResult.existing(state(address, topic));
    }
    return UpsertResult.created(create(caller, address, settings, after));
  }

  /**
   * Requires that a topic keeps no more latest events than the caller has seen. Locks the topic, so
   * that this holds for a change in the same transaction.
   */
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public void requireLatestEventsAtMost(Caller caller, TopicAddress address, long seen) {
    requireManager(caller, address);
    long kept =
        lock(address, Precondition.NONE).map(topic -> counters(topic).latest().events()).orElse(0L);
    if (kept > seen) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          "The topic now keeps more latest events (%d), so nothing was changed. Read it and decide again."
              .formatted(kept));
    }
  }

  /** Creates a topic, unless it exists. */
  public void ensure(Caller caller, TopicAddress address, TopicSettings settings) {
    requireManager(caller, address);
    if (store.find(address).isEmpty()) {
      create(caller, address, usual -> settings, Protection.NONE);
    }
  }

  private TopicState create(
      Caller caller,
      TopicAddress address,
      UnaryOperator<TopicSettings> settings,
      Protection protection) {
    Identifiers.requireNewName("topic", address.topic());
    TopicSettings wanted = settings.apply(TopicSettings.DEFAULT);
    Instant now = clock.instant();
    Topic topic = new Topic(domains.requireId(address.domain()), address.topic(), wanted, now);
    topic.protect(protection);
    store.add(address, topic, now);
    directory.forget(address);
    audit.record(
        entry(caller, "topic.create", address)
            .withDetail(ProtectedContent.describe(Protection.NONE, protection)));
    return state(address, topic);
  }

  private void apply(Topic topic, UnaryOperator<TopicSettings> settings) {
    TopicCounters counters = counters(topic);
    counters.requireConsistent();
    TopicSettings wanted = settings.apply(topic.settings());
    topic.settings().filterHeaders().stream()
        .filter(header -> !wanted.filterHeaders().contains(header))
        .forEach(header -> requireUnused(topic, header));
    topic.change(wanted, counters);
    if (!wanted.latestPerKey() && counters.latest().events() > 0) {
      // A maintenance task deletes their rows.
      store.save(List.of(counters.withLatest(LatestEventTotals.NONE)));
    }
  }

  /**
   * Requires that no group filters by a header. Without the header, it would skip all new events.
   */
  private void requireUnused(Topic topic, String header) {
    Optional<String> group = groups.anyWithHeader(topic.id(), header);
    if (group.isPresent()) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The group %s filters by the header %s. Change its filter first."
              .formatted(group.get(), header));
    }
  }

  /**
   * Returns the committed state of a topic, and the number of its newest group. Reads outside the
   * caller's transaction.
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public SequencedState<TopicState> get(Caller caller, TopicAddress address) {
    access.requireAny(caller, TopicDescription.READERS, address);
    Topic topic =
        store
            .find(address)
            .flatMap(entry -> store.topic(entry.id()))
            .orElseThrow(NotFoundException::new);
    // This read comes first, so that the number covers no group that the state does not count.
    long lastGroup = groups.lastId(topic.id());
    return new SequencedState<>(state(address, topic), lastGroup);
  }

  /** Pauses a topic: it accepts no events any more. Its events can still be read. */
  public TopicState pause(Caller caller, TopicAddress address) {
    return change(caller, address, "topic.pause", Topic::pause);
  }

  public TopicState resume(Caller caller, TopicAddress address) {
    transaction.registerInterposedSynchronization(
        new AfterCommitAction(() -> retries.signal(ErrorCode.DISPATCH_PAUSED)));
    return change(caller, address, "topic.resume", Topic::resume);
  }

  /**
   * Removes events. This is one update of the counters, however many events there are. A
   * maintenance task deletes their rows later. With {@code latestPerKey}, the same transaction
   * copies the latest events, so the number of events is limited.
   *
   * @throws RestanteException RESOURCE_EXHAUSTED if a group needs one of the events, or the latest
   *     events have no room
   */
  public Purged purge(Caller caller, TopicAddress address, TopicPurge purge) {
    purge.authorization(address).check(access, caller);
    Topic topic = requireLocked(address);
    TopicCounters before = counters(topic);
    before.requireConsistent();
    Purged purged = remove(before, topic.settings(), purge);
    audit.record(entry(caller, "topic.purge", address).withDetail(purge.describe(purged)));
    return purged;
  }

  private Purged remove(TopicCounters before, TopicSettings settings, TopicPurge purge) {
    TopicTruncation.Limit limit = truncation.limit(before, settings, purge, before.nextPosition());
    TopicCounters after =
        truncation.remove(before, settings, limit.through(), TopicTruncation.MAX_EVENTS);
    boolean hasMore = truncation.lastRetained(after, limit.through()).isPresent();
    if (hasMore && after.equals(before)) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "The latest events of the topic have no more room. Nothing was removed."
              + " Delete keys, or raise maxEvents and maxBytes.");
    }
    boolean lost = purge.force() && truncation.isNeeded(before, after.firstPosition() - 1);
    store.save(List.of(lost ? after.nextGeneration() : after));
    return new Purged(
        before.storedEvents() - after.storedEvents(),
        before.storedBytes() - after.storedBytes(),
        after.firstPosition(),
        settings.latestPerKey() ? hasMore : null,
        limit.group() == null ? null : truncation.neededBy(after).orElse(null));
  }

  /**
   * Deletes the latest event of a key, and updates the counters in the same transaction. Retained
   * events of the key stay.
   *
   * @throws NotFoundException if the key has no latest event
   */
  public void deleteLatest(Caller caller, TopicAddress address, String key) {
    requireManager(caller, address);
    Ids.require("key", key);
    Topic topic = requireLocked(address);
    topic.requireLatestPerKey();
    TopicCounters counters = counters(topic);
    counters.requireConsistent();
    int bytes = latest.delete(topic.id(), key).orElseThrow(NotFoundException::new);
    store.save(List.of(counters.withLatest(counters.latest().replace(bytes, 0))));
    record(caller, "topic.latest.delete", address);
  }

  /**
   * Deletes a topic.
   *
   * @param throughGroup the number of the newest group that the caller has seen, or null for any
   * @throws RestanteException CONFLICT if the topic has events and {@code force} is false
   */
  public void delete(
      Caller caller, TopicAddress address, ContentDeletion deletion, Long throughGroup) {
    boolean force = deletion.force();
    access.require(caller, force ? Capability.ADMIN : Capability.TOPIC_MANAGE, address);
    Topic topic = lock(address, deletion.precondition()).orElseThrow(NotFoundException::new);
    if (!force) {
      requireEmpty(counters(topic));
      if (store.hasReservations(topic.id())) {
        throw SendReservations.conflict(ResourceKind.TOPIC);
      }
      if (groups.count(topic.id()) > 0) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            "The topic has groups. Delete them, or delete the topic with force=true.");
      }
    }
    TopicCounters last = counters(topic);
    deletion.requireNoNewer(
        "events",
        through -> last.nextPosition() - 1 > through || store.hasReservations(topic.id()));
    // The creation of a group waits for the lock of the topic.
    if (throughGroup != null && groups.lastId(topic.id()) > throughGroup) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          "The topic has a newer group, so nothing was deleted. Read the topic and decide again.");
    }
    String removed =
        "events %d (%d bytes), latest events %d, groups %d"
            .formatted(
                last.storedEvents(),
                last.storedBytes(),
                last.latest().events(),
                groups.count(topic.id()));
    groups.lockAll(topic.id()).forEach(groupDirectory::changed);
    retired.retire(address, last.nextPosition() - 1);
    store.delete(topic);
    directory.changed(topic.id());
    audit.record(
        entry(caller, force ? "topic.delete.force" : "topic.delete", address)
            .withDetail(force ? removed : null));
  }

  private static void requireEmpty(TopicCounters counters) {
    counters.requireConsistent();
    if (counters.storedEvents() > 0) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The topic has events. Purge them, or delete the topic with force=true.");
    }
    if (counters.latest().events() > 0) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The topic has latest events. Switch off latestPerKey, or delete it with force=true.");
    }
  }

  private TopicState change(
      Caller caller, TopicAddress address, String action, Consumer<Topic> change) {
    requireManager(caller, address);
    Topic topic = requireLocked(address);
    change.accept(topic);
    directory.changed(topic.id());
    record(caller, action, address);
    return state(address, topic);
  }

  private Topic requireLocked(TopicAddress address) {
    return lock(address, Precondition.NONE).orElseThrow(NotFoundException::new);
  }

  private Optional<Topic> lock(TopicAddress address, Precondition precondition) {
    Optional<Topic> present = store.find(address).flatMap(entry -> store.lockToChange(entry.id()));
    precondition.require(
        "topic", () -> present.map(topic -> SettingsTag.of(state(address, topic))));
    return present;
  }

  private TopicCounters counters(Topic topic) {
    return store.counters(topic.id()).orElseThrow(NotFoundException::new);
  }

  private TopicState state(TopicAddress address, Topic topic) {
    TopicCounters counters = counters(topic);
    return topic.state(
        address, counters, groups.count(topic.id()), truncation.neededBy(counters).orElse(null));
  }

  private void requireManager(Caller caller, TopicAddress address) {
    access.require(caller, Capability.TOPIC_MANAGE, address);
  }

  private void record(Caller caller, String action, TopicAddress address) {
    audit.record(entry(caller, action, address));
  }

  private static AuditEntry entry(Caller caller, String action, TopicAddress address) {
    return AuditEntry.of(caller.principalId(), action).on(address);
  }
}
