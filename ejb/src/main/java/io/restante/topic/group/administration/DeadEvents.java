package io.restante.topic.group.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.PageMemory;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.failure.FailureDetailStore;
import io.restante.engine.failure.FailureKey;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.CursorCodec;
import io.restante.error.NotFoundException;
import io.restante.topic.GroupAddress;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.group.GroupChangeCommand;
import io.restante.topic.group.LockedGroup;
import io.restante.topic.group.store.DeadEvent;
import io.restante.topic.group.store.DeadEventStore;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.RedactedEvents;
import io.restante.topic.store.StoredEvent;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicDirectory;
import io.restante.topic.store.TopicEntry;
import io.restante.topic.store.TopicStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;

/** The dead letters of groups: lists, redrives and discards. A change locks the group. */
@Stateless
public class DeadEvents {
  @Inject private GroupStore groups;
  @Inject private DeadEventStore store;
  @Inject private EventStore events;
  @Inject private TopicStore topicStore;
  @Inject private EventEncryption encryption;
  @Inject private PageMemory memory;
  @Inject private CommandTransaction transaction;
  @Inject private FailureDetailStore.OfGroups failures;
  @Inject private CursorCodec cursors;
  @Inject private AccessControl access;
  @Inject private TopicDirectory topics;
  @Inject private ProtectedContent protectedContent;
  @Inject private AuditTrail audit;

  /**
   * A dead letter with its event.
   *
   * @param detail the free text of its nack, or null
   * @param content null unless the list has content
   */
  public record Item(
      DeadEvent dead, StoredEvent event, String detail, RequestDecision<PublishedEvent> content) {}

  /**
   * The dead letters of a page.
   *
   * @param reason only dead letters with this reason; null for any
   * @param withContent whether each has its event, which needs the grant to read the topic
   */
  public record ListOptions(String reason, boolean withContent, int limit) {}

  /**
   * A page of dead letters.
   *
   * @param nextCursor null if there is no further page
   */
  public record Page(List<Item> items, String nextCursor) {}

  /**
   * Selects dead letters.
   *
   * @param positions their positions; null to select by reason
   * @param reason only dead letters with this reason; null for any
   * @param max the greatest number
   * @param through only events that became dead letters up to this time; null for any
   */
  public record Selection(List<Long> positions, String reason, int max, Instant through) {
    private boolean includes(DeadEvent dead) {
      return !dead.redriven() && (through == null || !dead.lastAt().isAfter(through));
    }
  }

  /** The number of changed dead letters, and whether there are more. */
  public record Changed(int events, boolean hasMore) {}

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Page list(Caller caller, GroupAddress address, String cursor, ListOptions listing) {
    access.require(caller, Capability.DEADLETTER_READ, address);
    GroupEntry group = groups.find(address).orElseThrow(NotFoundException::new);
    String list = address.domain() + "/" + address.resource() + "/dead-letters#" + group.id();
    long after = cursor == null ? 0 : cursors.decrypt(list, cursor);
    int limit = listing.limit();
    List<DeadEvent> found = store.page(group.id(), after, listing.reason(), true, limit + 1);
    List<DeadEvent> listed = found.subList(0, Math.min(limit, found.size()));
    Map<Long, StoredEvent> stored =
        events.at(group.topicId(), listed.stream().map(DeadEvent::position).toList());
    List<DeadEvent> taken =
        listing.withContent()
            ? DeadEvent.firstWithin(listed, stored, PageMemory.UNMETERED_BYTES)
            : listed;
    Map<Long, RequestDecision<PublishedEvent>> contents =
        listing.withContent() ? contents(caller, group, taken, stored) : Map.of();
    Map<FailureKey, String> details =
        mayReadPayloads(caller, address)
            ? failures.find(taken.stream().map(DeadEvent::failure).toList())
            : Map.of();
    return new Page(
        taken.stream()
            .map(
                dead ->
                    new Item(
                        dead,
                        stored.get(dead.position()),
                        details.get(dead.failure()),
                        contents.get(dead.position())))
            .toList(),
        taken.size() == found.size()
            ? null
            : cursors.encrypt(list, taken.get(taken.size() - 1).position()));
  }

  /** Returns for each position the event as a read of the topic shows it, or its refusal. */
  private Map<Long, RequestDecision<PublishedEvent>> contents(
      Caller caller, GroupEntry group, List<DeadEvent> letters, Map<Long, StoredEvent> stored) {
    TopicAddress address = group.address().topic();
    access.require(caller, Capability.TOPIC_READ, address);
    TopicEntry topic =
        topicStore
            .find(address)
            .filter(entry -> entry.id() == group.topicId())
            .orElseThrow(NotFoundException::new);
    Protection hidden = protectedContent.hiddenFrom(caller, address, topic.protection());
    List<Long> positions = letters.stream().map(DeadEvent::position).toList();
    return memory.read(
        positions.stream()
            .map(stored::get)
            .filter(Objects::nonNull)
            .mapToLong(StoredEvent::bytes)
            .sum(),
        () -> {
          Map<Long, EncryptedBody> bodies = events.bodies(topic.id(), positions);
          // The counters come second, so that they explain a body that was deleted meanwhile.
          TopicCounters counters =
              topicStore.counters(topic.id()).orElseThrow(NotFoundException::new);
          Map<Long, RequestDecision<PublishedEvent>> contents = new HashMap<>();
          for (long position : positions) {
            contents.put(
                position,
                RequestDecision.ofRead(
                    () -> {
                      counters.requireRetained(position);
                      return content(stored.get(position), bodies.get(position), hidden);
                    }));
          }
          return contents;
        });
  }

  private PublishedEvent content(StoredEvent stored, EncryptedBody body, Protection hidden) {
    if (stored == null) {
      throw DeadEvent.lost();
    }
    PublishedEvent event = encryption.decrypt(stored, body);
    return hidden.isEmpty() ? event : RedactedEvents.without(hidden, event);
  }

  /** The detail of a failure may quote the payload. */
  private boolean mayReadPayloads(Caller caller, GroupAddress group) {
    TopicAddress topic = group.topic();
    return (access.allows(caller, Capability.GROUP_CONSUME, group)
            || access.allows(caller, Capability.TOPIC_READ, topic))
        && protectedContent.mayRead(caller, topic, topics.require(topic).protection());
  }

  /** Makes dead letters available to the group again, with all their attempts. */
  public Changed redrive(Caller caller, GroupAddress address, Selection selection) {
    access.require(caller, Capability.DEADLETTER_REDRIVE, address);
    protectedContent.requireRedriver(
        caller, address.topic(), topics.require(address.topic()).protection());
    return change(caller, address, selection, "group.redrive", LockedGroup::redrive);
  }

  /** Finishes dead letters without a delivery. */
  public Changed discard(Caller caller, GroupAddress address, Selection selection) {
    access.require(caller, Capability.DEADLETTER_REDRIVE, address);
    return change(caller, address, selection, "group.discard", LockedGroup::discard);
  }

  private Changed change(
      Caller caller,
      GroupAddress address,
      Selection selection,
      String action,
      BiFunction<LockedGroup, List<DeadEvent>, Integer> change) {
    GroupEntry group =
        groups
            .find(address)
            .filter(entry -> groups.lock(entry.id()).isPresent())
            .orElseThrow(NotFoundException::new);
    List<DeadEvent> found =
        selection.positions() == null
            ? store.first(group.id(), selection.reason(), selection.through(), selection.max() + 1)
            : store.at(group.id(), selection.positions()).stream()
                .filter(selection::includes)
                .toList();
    List<DeadEvent> taken = found.subList(0, Math.min(selection.max(), found.size()));
    int changed =
        transaction.runWithCaller(
            new GroupChangeCommand<>(
                group,
                taken.stream().map(DeadEvent::position).toList(),
                locked -> change.apply(locked, taken)));
    audit.record(
        AuditEntry.of(caller.principalId(), action).on(address).withDetail(changed + " events"));
    return new Changed(changed, changed > 0 && found.size() > taken.size());
  }
}
