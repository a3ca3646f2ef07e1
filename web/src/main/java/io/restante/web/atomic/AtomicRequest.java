package io.restante.web.atomic;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Ids;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.QueueAddress;
import io.restante.queue.service.MessageChange;
import io.restante.record.CollectionAddress;
import io.restante.record.WriteOptions;
import io.restante.record.service.RecordChange;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import io.restante.transaction.atomic.AtomicMembers;
import io.restante.web.json.Json;
import io.restante.web.json.RawJson;
import io.restante.web.mailbox.SubmitBatchRequest;
import io.restante.web.mailbox.SubmitRequest;
import io.restante.web.queue.EnqueueBatchRequest;
import io.restante.web.queue.EnqueueRequest;
import io.restante.web.queue.administration.MessageActRequest;
import io.restante.web.saga.SagaMember;
import io.restante.web.topic.PublishRequest;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * An atomic command with up to 100 members. All of them are executed, or none.
 *
 * @param keepRefusals also stores a refusal for lack of room. Needs an Idempotency-Key
 */
@Schema(name = "CommandRequest")
public record AtomicRequest(
    List<Ack> acks,
    List<RecordMember> records,
    List<SagaMember> sagas,
    List<PublishRequest> events,
    List<EnqueueRequest> messages,
    List<SubmitRequest> envelopes,
    InboxMember inbox,
    Boolean keepRefusals,
    List<MessageChangeMember> messageChanges,
    List<PurgeMember> purges) {
  private static final int MAX_MEMBERS = 100;
  private static final int LONGEST_DIGEST = 128;

  public AtomicRequest {
    acks = orEmpty(acks);
    records = orEmpty(records);
    sagas = orEmpty(sagas);
    events = orEmpty(events);
    messages = orEmpty(messages);
    envelopes = orEmpty(envelopes);
    keepRefusals = Objects.requireNonNullElse(keepRefusals, false);
    // Without members, these lists are null. So the stored hashes of requests without them stay
    // valid.
    messageChanges = orEmpty(messageChanges).isEmpty() ? null : messageChanges;
    purges = orEmpty(purges).isEmpty() ? null : purges;
  }

  /** A delivery to acknowledge: of a queue, or of a topic's group. */
  @Schema(name = "AckMember")
  public record Ack(String queue, String topic, String group, String token) {
    private AtomicMembers.Ack toAck(String domain, byte[] requestHash) {
      if ((queue == null) == (topic == null && group == null)) {
        throw new ValidationFailedException(
            "An acknowledgement", "needs either queue, or topic and group");
      }
      return new AtomicMembers.Ack(
          queue == null ? null : new QueueAddress(domain, queue),
          queue == null ? new GroupAddress(new TopicAddress(domain, topic), group) : null,
          new DeliverySettlement(token, null, null),
          requestHash);
    }
  }

  /**
   * A message to redrive, cancel or park.
   *
   * @param notBefore only for a redrive: the message is not delivered before this time
   */
  public record MessageChangeMember(
      String queue,
      String messageId,
      MessageChange.Action action,
      Long expectedStateVersion,
      Integer expectedGeneration,
      Instant notBefore) {
    private MessageChange toChange(String domain) {
      if (action == null) {
        throw new ValidationFailedException("action", "is required: REDRIVE, CANCEL or PARK");
      }
      return new MessageActRequest(expectedStateVersion, expectedGeneration, notBefore, null, null)
          .toChange(new QueueAddress(domain, queue), Ids.require("messageId", messageId), action);
    }
  }

  /**
   * The events to remove from a topic.
   *
   * @param through the position of the last event to remove
   */
  public record PurgeMember(String topic, Long through, Long expectedGeneration) {
    private AtomicMembers.Purge toPurge(String domain) {
      if (through == null) {
        throw new ValidationFailedException("through", "is required");
      }
      return new AtomicMembers.Purge(new TopicAddress(domain, topic), through, expectedGeneration);
    }
  }

  /**
   * A record to write ({@code value}), to delete ({@code delete}), or only to check.
   *
   * @param ifRevision the revision that the record must have, or 0 if it must not exist
   */
  public record RecordMember(
      String collection,
      String key,
      Long ifRevision,
      @Schema(implementation = Object.class) RawJson value,
      Long ttlSeconds,
      Boolean delete) {
    private RecordChange toChange(String domain) {
      return new RecordChange(
          new CollectionAddress(domain, collection).record(key),
          value == null ? null : value.text(),
          Objects.requireNonNullElse(delete, false),
          new WriteOptions(ifRevision, ttlSeconds));
    }
  }

  /**
   * The record by which the command recognizes input that it has handled.
   *
   * @param digest identifies the input. The default is a digest of all members except {@code acks}
   */
  public record InboxMember(String collection, String key, String digest) {}

  /**
   * Returns the members.
   *
   * @throws ValidationFailedException if there are too many, or if one is named twice
   */
  AtomicMembers toMembers(String domain) {
    Identifiers.require("domain", domain);
    int members = acks.size() + effects().size();
    if (members > MAX_MEMBERS) {
      throw new ValidationFailedException(
          "The command", "must have at most " + MAX_MEMBERS + " members in all its lists");
    }
    requireDistinctMembers();
    byte[] hash = acks.isEmpty() ? null : Json.fingerprint(this);
    return new AtomicMembers(
        each(acks, ack -> ack.toAck(domain, hash)),
        each(orEmpty(messageChanges), change -> change.toChange(domain)),
        each(orEmpty(purges), purge -> purge.toPurge(domain)),
        each(records, record -> record.toChange(domain)),
        each(sagas, saga -> saga.toRequest(domain)),
        events.isEmpty() ? List.of() : new PublishRequest.Batch(events, false).toEvents(domain),
        messages.isEmpty()
            ? List.of()
            : new EnqueueBatchRequest(messages, false, null).toMessages(domain),
        envelopes.isEmpty()
            ? List.of()
            : new SubmitBatchRequest(envelopes, false).toSubmissions(domain),
        inbox == null ? Optional.empty() : Optional.of(RequestDecision.from(() -> toInbox(domain))),
        keepRefusals);
  }

  /** Returns how many members count for the rate limit of submits. */
  int submits() {
    return events.size() + messages.size() + envelopes.size();
  }

  private AtomicMembers.Inbox toInbox(String domain) {
    String digest = inbox.digest();
    if (digest != null && (digest.isEmpty() || digest.length() > LONGEST_DIGEST)) {
      throw new ValidationFailedException(
          "digest", "must have 1 to " + LONGEST_DIGEST + " characters");
    }
    return new AtomicMembers.Inbox(
        new CollectionAddress(domain, inbox.collection()).record(inbox.key()),
        Json.fingerprint(digest == null ? effects() : digest),
        AtomicView::receipt);
  }

  /**
   * Returns one flat list, so that stored digests stay valid if requests get another kind of list.
   */
  private List<?> effects() {
    return Stream.of(
            records, sagas, events, messages, envelopes, orEmpty(messageChanges), orEmpty(purges))
        .flatMap(List::stream)
        .toList();
  }

  private void requireDistinctMembers() {
    requireDistinct("acks", acks, Ack::token);
    requireDistinct(
        "messageChanges",
        orEmpty(messageChanges),
        change -> Arrays.asList(change.queue(), change.messageId()));
    requireDistinct("purges", orEmpty(purges), PurgeMember::topic);
    requireDistinct("records", records, record -> Arrays.asList(record.collection(), record.key()));
    requireDistinct("sagas", sagas, SagaMember::saga);
    requireDistinct("events", events, event -> Arrays.asList(event.topic(), event.eventId()));
    requireDistinct("messages", messages, sent -> Arrays.asList(sent.queue(), sent.messageId()));
    requireDistinct(
        "envelopes", envelopes, sent -> Arrays.asList(sent.mailbox(), sent.messageId()));
    if (inbox != null
        && records.stream()
            .anyMatch(
                record ->
                    Objects.equals(record.collection(), inbox.collection())
                        && Objects.equals(record.key(), inbox.key()))) {
      throw new ValidationFailedException("records", "must not name the record of the inbox");
    }
  }

  private static <T> void requireDistinct(String list, List<T> members, Function<T, ?> identity) {
    if (members.stream().map(identity).distinct().count() < members.size()) {
      throw new ValidationFailedException(list, "must not have the same member twice");
    }
  }

  private static <T> List<T> orEmpty(List<T> members) {
    return members == null ? List.of() : members;
  }

  private static <T, M> List<RequestDecision<M>> each(List<T> members, Function<T, M> conversion) {
    return members.stream().map(member -> RequestDecision.of(member).then(conversion)).toList();
  }
}
