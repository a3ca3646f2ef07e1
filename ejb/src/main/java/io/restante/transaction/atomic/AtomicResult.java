package io.restante.transaction.atomic;

import io.restante.engine.resource.UpsertResult;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.SubmitReceipt;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.message.MessageDetails;
import io.restante.saga.SagaStatus;
import io.restante.topic.PublishReceipt;
import io.restante.topic.service.Purged;
import java.time.Instant;
import java.util.List;

/** The result of an atomic command. */
public sealed interface AtomicResult {
  /** All members were executed. The results are in the order of the request. */
  record Committed(
      List<MessageState> acks,
      List<MessageDetails> messageChanges,
      List<Purged> purges,
      List<UpsertResult<Long>> records,
      List<SagaStatus> sagas,
      List<PublishReceipt> events,
      List<EnqueueReceipt> messages,
      List<SubmitReceipt> envelopes,
      Instant committedAt)
      implements AtomicResult {}

  /** The same command has already acknowledged its messages. Nothing was changed. */
  record Repeated(Instant committedAt) implements AtomicResult {}

  /** The inbox has already handled the input. Only deliveries were acknowledged. */
  record Handled(String receipt) implements AtomicResult {}

  /**
   * Members were refused. Nothing was changed.
   *
   * @param keepRefusals see {@link AtomicMembers}
   */
  record Refused(List<Refusal> members, boolean keepRefusals) implements AtomicResult {
    /**
     * Returns the refusal of the whole command: the first that a retry cannot overcome, or else the
     * first.
     */
    public RestanteException reason() {
      return members.stream()
          .filter(member -> !member.reason().code().retryable())
          .findFirst()
          .orElse(members.get(0))
          .reason();
    }

    /** Returns true if a retry with the same idempotency key gets this refusal again. */
    public boolean isFinal() {
      ErrorCode code = reason().code();
      return code.decided()
          || (keepRefusals
              && (code == ErrorCode.RESOURCE_EXHAUSTED || code == ErrorCode.MAILBOX_FULL));
    }
  }

  /**
   * A refused member.
   *
   * @param member its place in the request, such as {@code messages[0]}
   */
  record Refusal(String member, RestanteException reason) {}
}
