package io.restante.web.queue;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.web.error.Problem;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The receipt for a message. */
@Schema(name = "SendReceipt")
public record EnqueueView(
    String messageId,
    MessageState state,
    Instant enqueuedAt,
    boolean duplicate,
    List<String> replaced) {
  private static final int STORED = 201;
  private static final int DUPLICATE = 200;

  public static EnqueueView of(EnqueueReceipt receipt) {
    return new EnqueueView(
        receipt.messageId(),
        receipt.state(),
        receipt.enqueuedAt(),
        receipt.duplicate(),
        replacedBy(receipt));
  }

  private static List<String> replacedBy(EnqueueReceipt receipt) {
    return receipt.replaced().isEmpty() ? null : receipt.replaced();
  }

  static int status(EnqueueReceipt receipt) {
    return receipt.duplicate() ? DUPLICATE : STORED;
  }

  /** The result for one message of a batch: its receipt, or the problem. */
  @Schema(name = "SendResult")
  public record Item(
      int status,
      String messageId,
      MessageState state,
      Instant enqueuedAt,
      Boolean duplicate,
      List<String> replaced,
      Problem problem) {
    static Item of(RequestDecision<EnqueueReceipt> decision, String messageId, String requestId) {
      if (decision.refusal() != null) {
        Problem problem = Problem.of(decision.refusal(), requestId);
        return new Item(problem.status(), messageId, null, null, null, null, problem);
      }
      EnqueueReceipt receipt = decision.result();
      return new Item(
          EnqueueView.status(receipt),
          receipt.messageId(),
          receipt.state(),
          receipt.enqueuedAt(),
          receipt.duplicate(),
          replacedBy(receipt),
          null);
    }
  }

  /** The results of a batch, in the order of the request. */
  @Schema(name = "SendResults")
  public record Batch(List<Item> items) {}
}
