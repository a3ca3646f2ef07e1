package io.restante.topic.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.audit.AuditEntry;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.command.BatchLimit;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.NotFoundException;
import io.restante.topic.EventPage;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishReceipt;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.EventContent;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.RedactedEvents;
import io.restante.topic.store.TopicDirectory;
import io.restante.topic.store.TopicEntry;
import io.restante.topic.store.TopicStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The factory of commands for topics. It does everything that needs no lock: it checks grants,
 * finds the topics, and encrypts and hashes the events.
 */
@ApplicationScoped
public class TopicCommands {

  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;
  @Inject private TopicDirectory directory;
  @Inject private EventEncryption encryption;
  @Inject private TopicStore store;

  /**
   * Returns a command that publishes events.
   *
   * @param events the valid events, and the refusals of the others
   */
  public ItemsCommand<PublishReceipt> publish(
      Caller caller,
      List<RequestDecision<OutgoingEvent>> events,
      Optional<ReplayOptions<List<RequestDecision<PublishReceipt>>>> replay) {
    return publish(caller, events, ItemOrder.NONE, replay);
  }

  PublishCommand publish(
      Caller caller,
      List<RequestDecision<OutgoingEvent>> events,
      ItemOrder order,
      Optional<ReplayOptions<List<RequestDecision<PublishReceipt>>>> replay) {
    BatchLimit.require(events);
    Map<TopicAddress, RequestDecision<TopicEntry>> topics = new HashMap<>();
    return new PublishCommand(
        events.stream()
            .map(
                event ->
                    event.refusal() == null
                        ? draft(caller, event.result(), topics)
                        : RequestDecision.<EventDraft>refused(event.refusal()))
            .toList(),
        order,
        replay);
  }

  /** Returns the member of an atomic command that removes the events up to a position. */
  public ItemsCommand<Purged> purge(
      Caller caller, TopicAddress topic, long through, Long expectedGeneration) {
    TopicPurge purge = new TopicPurge(through, expectedGeneration, false, false);
    purge.authorization(topic).check(access, caller);
    return new PurgeCommand(
        directory.require(topic),
        purge,
        AuditEntry.of(caller.principalId(), "topic.purge").on(topic));
  }

  /**
   * Requires that grants and settings allow an event. Takes no lock, and ignores whether there is
   * room.
   */
  public void requireAcceptable(Caller caller, OutgoingEvent event) {
    TopicAddress address = event.topic();
    directory.withEntry(
        address, () -> requireProducer(caller, address), entry -> acceptable(caller, event, entry));
  }

  private EventDraft acceptable(Caller caller, OutgoingEvent event, TopicEntry topic) {
    EventDraft draft = draft(caller, event, topic);
    store.topic(draft.topic().id()).orElseThrow(NotFoundException::new).requireSize(draft.bytes());
    return draft;
  }

  /** Requires that the caller may read the topic. */
  TopicEntry requireReader(Caller caller, TopicAddress topic) {
    access.require(caller, Capability.TOPIC_READ, topic);
    return directory.require(topic);
  }

  /** Does the same without the cache, for a stream or a link that keeps the id. */
  TopicEntry requireReaderOfCurrent(Caller caller, TopicAddress topic) {
    access.require(caller, Capability.TOPIC_READ, topic);
    return directory.requireCurrent(topic);
  }

  /** Checks a reader, and runs its read. See {@link TopicDirectory#withEntry}. */
  <T> T read(Caller caller, TopicAddress topic, Function<TopicEntry, T> read) {
    return directory.withEntry(topic, () -> requireReader(caller, topic), read);
  }

  <T> CompletionStage<T> readAsync(
      Caller caller, TopicAddress topic, Function<TopicEntry, CompletionStage<T>> read) {
    return directory.withEntryAsync(topic, () -> requireReader(caller, topic), read);
  }

  TopicEntry checkReader(Caller caller, TopicAddress topic) {
    if (!access.allows(caller, Capability.TOPIC_READ, topic)) {
      throw new NotFoundException();
    }
    return directory.require(topic);
  }

  /** Returns events without the protected parts that the caller must not get. */
  List<PublishedEvent> shownTo(Caller caller, TopicEntry topic, List<PublishedEvent> events) {
    Protection hidden = protectedContent.hiddenFrom(caller, topic.address(), topic.protection());
    return hidden.isEmpty()
        ? events
        : events.stream().map(event -> RedactedEvents.without(hidden, event)).toList();
  }

  EventPage shownTo(Caller caller, TopicEntry topic, EventPage page) {
    return new EventPage(
        shownTo(caller, topic, page.events()),
        page.position(),
        page.hasMore(),
        page.firstPosition(),
        page.lastPosition(),
        page.generation());
  }

  /**
   * Checks and encrypts an event.
   *
   * @param topics the results for the topics of the request. Each topic is looked up once, and each
   *     refusal is audited once
   */
  private RequestDecision<EventDraft> draft(
      Caller caller, OutgoingEvent event, Map<TopicAddress, RequestDecision<TopicEntry>> topics) {
    return topics
        .computeIfAbsent(
            event.topic(), address -> RequestDecision.from(() -> requireProducer(caller, address)))
        .then(topic -> draft(caller, event, topic));
  }

  private EventDraft draft(Caller caller, OutgoingEvent event, TopicEntry topic) {
    MessageBody content = EventContent.message(event);
    protectedContent.requireSender(caller, topic.address(), topic.protection(), content);
    EventEncryption.Encrypted encrypted = encryption.encrypt(topic.id(), event);
    return new EventDraft(
        topic,
        event.eventId(),
        event.type(),
        event.key(),
        encrypted.bytes(),
        event.payload().strip().equals("null"),
        content.allHeaders(),
        encrypted.digest(),
        encrypted.body(),
        event.expected());
  }

  private TopicEntry requireProducer(Caller caller, TopicAddress topic) {
    access.require(caller, Capability.TOPIC_PUBLISH, topic);
    return directory.require(topic);
  }
}
