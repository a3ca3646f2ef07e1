package io.restante.transaction.atomic;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.mailbox.Submission;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.service.MessageChange;
import io.restante.record.RecordAddress;
import io.restante.record.service.RecordChange;
import io.restante.scheduling.saga.SagaRequest;
import io.restante.topic.GroupAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The members of an atomic command. Each list has the valid members, and the refusals of the
 * others.
 *
 * @param keepRefusals whether a refusal for lack of room is stored for the idempotency key
 */
public record AtomicMembers(
    List<RequestDecision<Ack>> acks,
    List<RequestDecision<MessageChange>> messageChanges,
    List<RequestDecision<Purge>> purges,
    List<RequestDecision<RecordChange>> records,
    List<RequestDecision<SagaRequest>> sagas,
    List<RequestDecision<OutgoingEvent>> events,
    List<RequestDecision<OutgoingMessage>> messages,
    List<RequestDecision<Submission>> envelopes,
    Optional<RequestDecision<Inbox>> inbox,
    boolean keepRefusals) {
  /**
   * A delivery to acknowledge. Either the queue or the group is null.
   *
   * @param requestHash the hash of the whole request, by which a queue recognizes a repetition
   */
  public record Ack(
      QueueAddress queue, GroupAddress group, DeliverySettlement delivery, byte[] requestHash) {}

  /**
   * The events to remove from a topic.
   *
   * @param expectedGeneration null for any
   */
  public record Purge(TopicAddress topic, long through, Long expectedGeneration) {}

  /**
   * The record by which the command recognizes its input.
   *
   * @param receipt renders the value of the record
   */
  public record Inbox(
      RecordAddress record, byte[] inputHash, Function<AtomicResult.Committed, String> receipt) {}
}
