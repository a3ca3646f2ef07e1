package io.restante.topic.service;

import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.topic.PublishReceipt;
import io.restante.topic.store.EventId;
import io.restante.topic.store.StoredEvent;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A command that publishes events. Each has its own result. A repeated event is a duplicate, also
 * if the topic would refuse a new one, for example because it is full. If an event is refused, all
 * later events with its key are refused, so that none overtakes it.
 *
 * @param items for each event, what is stored, or why it was refused before the transaction
 */
record PublishCommand(
    List<RequestDecision<EventDraft>> items,
    ItemOrder order,
    Optional<ReplayOptions<List<RequestDecision<PublishReceipt>>>> replay)
    implements ItemsCommand<PublishReceipt> {
  private static final int ITEM_OVERHEAD_BYTES = 512;

  @Override
  public Collection<ResourceId> resources() {
    return drafts().stream().map(event -> event.topic().resource()).toList();
  }

  @Override
  public RequestSize size() {
    return new RequestSize(
        items.size(),
        drafts().stream()
            .mapToLong(event -> ITEM_OVERHEAD_BYTES + event.body().bytes().length)
            .sum());
  }

  @Override
  public boolean isLarge() {
    return drafts().stream().anyMatch(event -> LargeMessageMemory.isLarge(event.bytes()));
  }

  @Override
  public void declare(UnitOfWork work) {
    drafts().forEach(LockedTopics.of(work)::expect);
  }

  @Override
  public List<RequestDecision<PublishReceipt>> refusals() {
    return order.decide(items, item -> RequestDecision.refused(item.refusal()));
  }

  @Override
  public List<RequestDecision<PublishReceipt>> execute(UnitOfWork work) {
    LockedTopics topics = LockedTopics.of(work);
    Set<EventId> refusedKeys = new HashSet<>();
    return order.decide(
        items,
        item ->
            item.refusal() == null
                ? decide(topics, item.result(), refusedKeys)
                : RequestDecision.refused(item.refusal()));
  }

  @Override
  public boolean isDecided(List<RequestDecision<PublishReceipt>> outcome) {
    return outcome.stream().allMatch(RequestDecision::isFinal);
  }

  private List<EventDraft> drafts() {
    return items.stream().map(RequestDecision::result).filter(Objects::nonNull).toList();
  }

  private static RequestDecision<PublishReceipt> decide(
      LockedTopics topics, EventDraft event, Set<EventId> refusedKeys) {
    RequestDecision<PublishReceipt> decision =
        RequestDecision.from(() -> publish(topics, event, refusedKeys));
    if (decision.refusal() != null && topics.findDuplicates()) {
      // A repeated event is a duplicate, even if the topic would refuse a new one.
      decision = RequestDecision.from(() -> publish(topics, event, refusedKeys));
    }
    if (decision.refusal() != null && event.key() != null) {
      refusedKeys.add(event.keyOfTopic());
    }
    return decision;
  }

  private static PublishReceipt publish(
      LockedTopics topics, EventDraft event, Set<EventId> refusedKeys) {
    LockedTopic topic = topics.topic(event.topic());
    topic.requireAccepting(event.expected());
    Optional<StoredEvent> earlier = topics.published(event.id());
    if (earlier.isPresent()) {
      requireSame(topics, earlier.get(), event);
      return receipt(earlier.get(), true);
    }
    if (event.key() != null && refusedKeys.contains(event.keyOfTopic())) {
      throw new RestanteException(
          ErrorCode.CONFLICT, "An earlier event with this key was refused. Publish both again.");
    }
    Long expected = event.expected().keyPosition();
    if (expected != null && expected != topics.lastOfKey(event)) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          "The last event of the key has position %d, not %d."
              .formatted(topics.lastOfKey(event), expected));
    }
    return receipt(topics.publish(event), false);
  }

  static void requireSame(LockedTopics topics, StoredEvent earlier, EventDraft event) {
    if (!event.digest().recognizes(earlier.contentHash()) && !topics.isEquivalent(earlier, event)) {
      throw new RestanteException(
          ErrorCode.MESSAGE_ID_CONFLICT,
          event
              .digest()
              .whyUnrecognized(
                  earlier.contentHash(),
                  "An event with this eventId is stored. Its content differs, or it was removed and had another text. If you have published this event before, do not publish it again. Only another event needs another eventId."));
    }
  }

  private static PublishReceipt receipt(StoredEvent event, boolean duplicate) {
    return new PublishReceipt(
        event.eventId(), event.position(), event.totals().publishedAt(), duplicate);
  }
}
