package io.restante.topic.group.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.access.service.TemporaryNames;
import io.restante.engine.deadletter.DeadLetterRouting;
import io.restante.engine.resource.ContentDeletion;
import io.restante.engine.resource.ResourceKind;
import io.restante.engine.resource.ResourceLists;
import io.restante.engine.resource.ResourcePage;
import io.restante.engine.resource.ResourceQuery;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.precondition.SettingsTag;
import io.restante.topic.EventFilter;
import io.restante.topic.EventStatus;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupSettings;
import io.restante.topic.GroupStart;
import io.restante.topic.GroupState;
import io.restante.topic.TopicAddress;
import io.restante.topic.group.GroupDirectory;
import io.restante.topic.group.store.DeadEventStore;
import io.restante.topic.group.store.Group;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupProgress;
import io.restante.topic.group.store.GroupProgress.Pause;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.group.store.StoredGroup;
import io.restante.topic.group.store.UnfinishedEvent;
import io.restante.topic.group.store.UnfinishedEventStore;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.EventTotals;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jboss.logging.Logger;

/**
 * The administration of groups. Each change locks the counters of the topic, and then the progress
 * of the group. So no transaction removes events while a group moves back to them.
 */
@Stateless
public class GroupAdministration {
  private static final Logger LOG = Logger.getLogger(GroupAdministration.class);

  @Inject private GroupStore store;
  @Inject private UnfinishedEventStore unfinished;
  @Inject private DeadEventStore dead;
  @Inject private GroupRestart restart;
  @Inject private GroupReplay replay;
  @Inject private GroupSelectors selectors;
  @Inject private GroupDiagnosis diagnosis;
  @Inject private ResourceLists lists;
  @Inject private TopicStore topics;
  @Inject private EventStore events;
  @Inject private GroupDirectory directory;
  @Inject private AccessControl access;
  @Inject private DeadLetterRouting routes;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /**
   * Creates or changes a group.
   *
   * @param settings returns the new settings for the present ones, or for the default
   * @param start where a new group begins; null for the beginning
   * @param expectedGeneration the generation that the group must have if a setting changes, or
   *     null. A change of the filter or the ordering needs it
   */
  public UpsertResult<GroupState> put(
      Caller caller,
      GroupAddress address,
      UnaryOperator<GroupSettings> settings,
      GroupStart start,
      Long expectedGeneration,
      Precondition precondition) {
    requireManager(caller, address);
    if (start != null && expectedGeneration != null) {
      throw new ValidationFailedException(
          "expectedGeneration", "must be absent if start is present");
    }
    requireVisible(caller, address, start);
    TopicCounters topic = lockTopic(address);
    Optional<GroupEntry> present = lockIfPresent(address, precondition);
    if (present.isPresent()) {
      GroupSettings before = state(address).settings();
      change(
          present.get(),
          topic,
          earlier -> usable(caller, address, earlier, settings),
          expectedGeneration);
      setRoute(caller, address, present.get().id(), settings);
      GroupState after = state(address);
      if (failsMore(before, after.settings())) {
        requireRoute(caller, address, store.group(present.get().id()).orElseThrow(), "This change");
      }
      audit.record(entry(caller, "group.change", address).withChanges(before, after.settings()));
      return UpsertResult.existing(after);
    }
    if (expectedGeneration != null) {
      throw new NotFoundException();
    }
    Identifiers.requireNewName("group", address.group());
    requireRoom(topic);
    Instant now = clock.instant();
    Group group =
        new Group(
            topic.topicId(),
            address.group(),
            usable(caller, address, GroupSettings.DEFAULT, settings),
            now);
    long checkpoint = place(address, topic, start == null ? GroupStart.BEGINNING : start);
    topics.requireFilterable(topic.topicId(), group.settings().filter(), checkpoint);
    store.add(group, checkpoint, now);
    setRoute(caller, address, group.id(), settings);
    directory.forget(address);
    record(caller, "group.create", address);
    return UpsertResult.created(state(address));
  }

  /** Requires that a new group could have a filter. Reads nothing, so the topic need not exist. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public void requireWellFormed(EventFilter filter) {
    UnsupportedWildcards.requireNone(filter);
    GroupSelectors.requireWellFormed(filter);
  }

  /** Returns changed settings, if the caller may set them. */
  private GroupSettings usable(
      Caller caller,
      GroupAddress address,
      GroupSettings before,
      UnaryOperator<GroupSettings> change) {
    GroupSettings settings = change.apply(before);
    if (!settings.filter().equals(before.filter())) {
      requireWellFormed(settings.filter());
      selectors.requireVisible(caller, address.topic(), settings.filter());
    }
    return "".equals(settings.deadLetterQueue()) ? settings.withDeadLetterQueue(null) : settings;
  }

  /** Sets or removes the route of a locked group, if the request names one. */
  private void setRoute(
      Caller caller, GroupAddress address, long groupId, UnaryOperator<GroupSettings> change) {
    GroupSettings current = store.group(groupId).orElseThrow().settings();
    String named = change.apply(current.withDeadLetterQueue(null)).deadLetterQueue();
    if (named != null) {
      routes.set(caller, source(address, groupId), false, named);
    }
  }

  /** Requires that the route of a locked group, if it has one, shows the caller no more content. */
  private void requireRoute(Caller caller, GroupAddress address, Group group, String action) {
    String target = group.settings().deadLetterQueue();
    if (target != null) {
      routes.requireNoDisclosure(caller, source(address, group.id()), target, action);
    }
  }

  private DeadLetterRouting.Source source(GroupAddress address, long groupId) {
    Protection protection = topics.find(address.topic()).orElseThrow().protection();
    return new DeadLetterRouting.Source(
        ResourceKind.GROUP.resource(groupId), address, address.topic(), protection);
  }

  /** Another filter or ordering also delivers finished events again. */
  private static boolean failsMore(GroupSettings before, GroupSettings after) {
    return after.maxAttempts() < before.maxAttempts()
        || after.maxLeaseSeconds() < before.maxLeaseSeconds()
        || DeadLetterRouting.retriesSooner(before.retry(), after.retry())
        || !after.filter().equals(before.filter())
        || after.ordering() != before.ordering();
  }

  /** Requires that the locked topic may have another group. */
  private void requireRoom(TopicCounters topic) {
    int limit = topics.settings(topic.topicId()).maxGroups();
    if (store.count(topic.topicId()) >= limit) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "The topic has %d groups, as many as maxGroups allows.".formatted(limit));
    }
  }

  private void change(
      GroupEntry entry,
      TopicCounters topic,
      UnaryOperator<GroupSettings> settings,
      Long expectedGeneration) {
    StoredGroup locked = lock(entry);
    GroupProgress progress = locked.progress();
    Group group = store.group(entry.id()).orElseThrow(NotFoundException::new);
    GroupSettings wanted = settings.apply(group.settings());
    // A retry changes nothing, and succeeds although the first request raised the generation.
    if (expectedGeneration != null && !wanted.equals(group.settings())) {
      requireGeneration(progress, expectedGeneration);
    }
    if (!wanted.filter().equals(group.settings().filter())
        || wanted.ordering() != group.settings().ordering()) {
      if (expectedGeneration == null) {
        throw new RestanteException(
            ErrorCode.CONFLICT, "A change of the filter or the ordering needs expectedGeneration.");
      }
      if (progress.pause() == null) {
        throw new RestanteException(
            ErrorCode.CONFLICT, "Pause the group before you change its filter or ordering.");
      }
      if (progress.window().needsAfter() + 1 < topic.firstPosition()) {
        throw new RestanteException(
            ErrorCode.HISTORY_UNAVAILABLE,
            "Events after the checkpoint were removed. Move the group by a seek first.");
      }
      topics.requireFilterable(topic.topicId(), wanted.filter(), progress.checkpoint());
      restart.run(progress, progress.checkpoint(), true);
    } else if (wanted.maxWindow() > group.settings().maxWindow()) {
      // Notifies consumers that wait for room in the window.
      store.save(List.of(progress.withPause(progress.pause())));
    }
    group.apply(wanted);
    directory.changed(entry.id());
  }

  /**
   * Replaces the selector of a group for the events that it has not examined. Unlike a change of
   * the filter by {@link #put}, this keeps its leases, and delivers no finished event again.
   */
  public void replaceSelector(Caller caller, GroupAddress address, String selector) {
    requireManager(caller, address);
    GroupEntry entry = require(address);
    GroupProgress progress = lock(entry).progress();
    Group group = store.group(entry.id()).orElseThrow(NotFoundException::new);
    if (!Objects.equals(selector, group.settings().filter().selector())) {
      group.apply(
          usable(
              caller,
              address,
              group.settings(),
              present -> present.withFilter(present.filter().withSelector(selector))));
      // Notifies the consumers that wait.
      store.save(List.of(progress.withPause(progress.pause())));
      directory.changed(entry.id());
      audit.record(entry(caller, "group.change", address).withDetail("selector"));
    }
  }

  /** Returns the committed state of a group. Reads outside the caller's transaction. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public GroupState get(Caller caller, GroupAddress address) {
    requireManager(caller, address);
    return state(address);
  }

  /**
   * Returns a page of the groups of a topic that the caller manages.
   *
   * @param query the query, with the domain of the topic
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public ResourcePage<GroupState> list(Caller caller, TopicAddress topic, ResourceQuery query) {
    access.require(caller, Capability.TOPIC_READ, topic);
    long topicId = topics.find(topic).orElseThrow(NotFoundException::new).id();
    return lists
        .page(caller, new GroupList(topic, topicId), query)
        .map(group -> diagnosis.state(topic, group));
  }

  /** Pauses a group: it delivers nothing. Present leases can still be settled. */
  public GroupState pause(Caller caller, GroupAddress address) {
    requireManager(caller, address);
    StoredGroup locked = lock(require(address));
    GroupProgress progress = locked.progress();
    // A move would end the pause of a dead letter.
    if (progress.pause() == null || locked.group().settings().deadLetterQueue() != null) {
      store.save(List.of(progress.withPause(Pause.ADMINISTRATOR)));
    }
    directory.changed(progress.groupId());
    record(caller, "group.pause", address);
    return state(address);
  }

  /**
   * Resumes a group.
   *
   * @throws RestanteException CONFLICT if a dead letter must be redriven or discarded first
   */
  public GroupState resume(Caller caller, GroupAddress address) {
    requireManager(caller, address);
    GroupProgress progress = lock(require(address)).progress();
    if (unfinished.pausing(progress.groupId()).isPresent()) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The group is paused because of a dead letter. Redrive or discard it first.");
    }
    store.save(List.of(progress.withPause(null)));
    directory.changed(progress.groupId());
    record(caller, "group.resume", address);
    return state(address);
  }

  /**
   * Requires that a group meets a precondition. Locks its topic and then the group, so that the
   * precondition holds for a seek or a replay in the same transaction.
   */
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public void requireUnchanged(Caller caller, GroupAddress address, Precondition precondition) {
    if (!precondition.equals(Precondition.NONE)) {
      requireManager(caller, address);
      lockTopic(address);
      lockIfPresent(address, precondition);
    }
  }

  /**
   * Moves a group to another place. Its delivery tokens become invalid. Dead letters above the new
   * place are deleted, because the group examines their events again. A dry run takes the same
   * locks, and writes nothing.
   */
  public GroupSeek.Result seek(Caller caller, GroupAddress address, GroupSeek seek) {
    requireManager(caller, address);
    requireVisible(caller, address, seek.to());
    TopicCounters topic = lockTopic(address);
    GroupProgress progress = lock(require(address)).progress();
    requireGeneration(progress, seek.expectedGeneration());
    long checkpoint = place(address, topic, seek.to());
    Group group = store.group(progress.groupId()).orElseThrow();
    if (checkpoint < progress.window().issued()) {
      requireRoute(caller, address, group, "A seek backwards");
    }
    EventFilter filter = group.settings().filter();
    topics.requireFilterable(topic.topicId(), filter, checkpoint);
    SeekEffect effect = diagnosis.seekEffect(topic, progress, group.settings(), checkpoint);
    seek.loss().require(effect.skippedEvents(), effect.deletedDeadLetters());
    if (!seek.dryRun()) {
      restart.run(progress, checkpoint, !seek.resume());
      directory.changed(progress.groupId());
      audit.record(
          entry(caller, "group.seek", address)
              .withDetail(
                  "after %d, skipped events %d, deleted dead letters %d"
                      .formatted(checkpoint, effect.skippedEvents(), effect.deletedDeadLetters())));
    }
    return new GroupSeek.Result(state(address), effect);
  }

  /** Delivers finished events again. Checkpoint, generation and tokens stay as they are. */
  public Replayed replay(Caller caller, GroupAddress address, ReplaySelection selection) {
    requireManager(caller, address);
    selection.validate();
    TopicCounters topic = lockTopic(address);
    GroupEntry entry = require(address);
    StoredGroup locked = lock(entry);
    selectors.requireVisible(caller, address.topic(), locked.group().settings().filter());
    requireRoute(caller, address, locked.group(), "A replay");
    Replayed replayed = replay.run(topic, entry, locked, selection);
    audit.record(
        entry(caller, "group.replay", address).withDetail(replayed.replayed() + " events"));
    return replayed;
  }

  /** Returns the committed state of an event in a group. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public EventStatus status(Caller caller, GroupAddress address, long position) {
    requireManager(caller, address);
    StoredGroup group = store.read(require(address).id());
    selectors.requireVisible(caller, address.topic(), group.group().settings().filter());
    return diagnosis.status(group, position);
  }

  /**
   * Deletes a group with its dead letters. It needs no force, because the topic keeps the events.
   */
  public void delete(
      Caller caller, GroupAddress address, ContentDeletion deletion, GroupLoss loss) {
    requireManager(caller, address);
    // The lock of the topic keeps new events out, and only these checks need it.
    boolean isLimited = !loss.equals(GroupLoss.ANY);
    TopicCounters topic = deletion.through() != null || isLimited ? lockTopic(address) : null;
    GroupEntry entry =
        lockIfPresent(address, deletion.precondition()).orElseThrow(NotFoundException::new);
    deletion.requireNoNewer("events", through -> hasEventAfter(topic, through));
    if (isLimited) {
      GroupState state = state(address);
      loss.require(state.lag().events(), state.deadLetters());
    }
    StoredGroup last = store.read(entry.id());
    remove(entry);
    audit.record(
        entry(caller, "group.delete", address)
            .withDetail(
                "unread events %d, unfinished %d, dead letters %d"
                    .formatted(
                        unread(last),
                        last.progress().unfinished(),
                        last.progress().deadLetters())));
  }

  private static long unread(StoredGroup group) {
    return group.nextPosition() - 1 - group.progress().window().issued();
  }

  private boolean hasEventAfter(TopicCounters topic, long position) {
    return position < topic.nextPosition() - 1
        && events
            .firstFrom(topic.topicId(), Math.max(position + 1, topic.firstPosition()))
            .isPresent();
  }

  private Optional<GroupEntry> lockIfPresent(GroupAddress address, Precondition precondition) {
    Optional<GroupEntry> present =
        store.find(address).filter(found -> store.lock(found.id()).isPresent());
    precondition.require("group", () -> present.map(found -> SettingsTag.of(state(address))));
    return present;
  }

  /** Deletes a group whose progress is locked. The caller checks the grants, and audits. */
  public void remove(GroupEntry entry) {
    warnOfUnfinishedEvents(entry);
    List<UnfinishedEvent.Key> deadLetters =
        dead.page(entry.id(), 0, null, true, Integer.MAX_VALUE).stream()
            .map(event -> new UnfinishedEvent.Key(entry.id(), event.position()))
            .toList();
    store.delete(entry.id());
    dead.deleteRemoved(entry.topicId(), deadLetters);
    directory.changed(entry.id());
  }

  /** A temporary group is expected to end with its events. */
  private void warnOfUnfinishedEvents(GroupEntry entry) {
    GroupAddress address = entry.address();
    if (address.group().startsWith(TemporaryNames.PREFIX)) {
      return;
    }
    StoredGroup group = store.read(entry.id());
    long unread = unread(group);
    if (unread + group.progress().unfinished() > 0) {
      LOG.warnf(
          "The group %s of the topic %s in the domain %s is deleted with %d unfinished and %d unread events.",
          address.group(),
          address.topic().topic(),
          address.domain(),
          group.progress().unfinished(),
          unread);
    }
  }

  /** Returns the position after which a group begins. */
  private long place(GroupAddress address, TopicCounters topic, GroupStart start) {
    if (start.atEnd()) {
      return topic.nextPosition() - 1;
    }
    if (start.after() != null) {
      topic.requireAfter(start.after());
      return start.after();
    }
    if (start.time() != null) {
      return events
              .first(
                  topic.topicId(),
                  topic.firstPosition(),
                  topic.nextPosition(),
                  event -> !event.publishedAt().isBefore(start.time()))
              .map(EventTotals::position)
              .orElse(topic.nextPosition())
          - 1;
    }
    if (start.group() != null) {
      GroupAddress other = new GroupAddress(address.topic(), start.group());
      long checkpoint = store.read(require(other).id()).progress().checkpoint();
      topic.requireAfter(checkpoint);
      return checkpoint;
    }
    return topic.firstPosition() - 1;
  }

  private static void requireGeneration(GroupProgress progress, long expected) {
    if (progress.generation() != expected) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          "The group has generation %d, not %d.".formatted(progress.generation(), expected));
    }
  }

  private TopicCounters lockTopic(GroupAddress address) {
    return topics
        .find(address.topic())
        .flatMap(topic -> topics.lockToChange(topic.id()))
        .flatMap(topic -> topics.counters(topic.id()))
        .orElseThrow(NotFoundException::new);
  }

  private GroupEntry require(GroupAddress address) {
    return store.find(address).orElseThrow(NotFoundException::new);
  }

  private StoredGroup lock(GroupEntry entry) {
    StoredGroup locked = store.lock(entry.id()).orElseThrow(NotFoundException::new);
    locked.progress().requireConsistent();
    return locked;
  }

  private GroupState state(GroupAddress address) {
    return diagnosis.state(address.topic(), store.read(require(address).id()));
  }

  private void requireManager(Caller caller, GroupAddress address) {
    access.require(caller, Capability.GROUP_MANAGE, address);
    access.require(caller, Capability.TOPIC_READ, address.topic());
  }

  /** Requires that the caller may read the checkpoint of the group that a place names. */
  private void requireVisible(Caller caller, GroupAddress address, GroupStart place) {
    if (place != null && place.group() != null) {
      requireManager(caller, new GroupAddress(address.topic(), place.group()));
    }
  }

  private void record(Caller caller, String action, GroupAddress address) {
    audit.record(entry(caller, action, address));
  }

  private static AuditEntry entry(Caller caller, String action, GroupAddress address) {
    return AuditEntry.of(caller.principalId(), action).on(address);
  }
}
