package io.restante.web.mailbox;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.mailbox.SubmitReceipt;
import io.restante.web.error.Problem;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The receipt for an envelope. */
@Schema(name = "SubmitReceipt")
public record SubmitView(
    String messageId,
    Instant acceptedAt,
    Instant expiresAt,
    boolean duplicate,
    SubmitReceipt.State state,
    String acknowledger) {
  private static final int ACCEPTED = 201;
  private static final int DUPLICATE = 200;

  public static SubmitView of(SubmitReceipt receipt) {
    return new SubmitView(
        receipt.messageId(),
        receipt.acceptedAt(),
        receipt.expiresAt(),
        receipt.duplicate(),
        receipt.state(),
        receipt.acknowledger());
  }

  static int status(SubmitReceipt receipt) {
    return receipt.duplicate() ? DUPLICATE : ACCEPTED;
  }

  /** The result for one envelope of a batch: its receipt, or the problem. */
  @Schema(name = "SubmitResult")
  public record Item(
      int status,
      String messageId,
      Instant acceptedAt,
      Instant expiresAt,
      Boolean duplicate,
      SubmitReceipt.State state,
      String acknowledger,
      Problem problem) {
    static Item of(RequestDecision<SubmitReceipt> decision, String messageId, String requestId) {
      if (decision.refusal() != null) {
        Problem problem = Problem.of(decision.refusal(), requestId);
        return new Item(problem.status(), messageId, null, null, null, null, null, problem);
      }
      SubmitReceipt receipt = decision.result();
      return new Item(
          SubmitView.status(receipt),
          receipt.messageId(),
          receipt.acceptedAt(),
          receipt.expiresAt(),
          receipt.duplicate(),
          receipt.state(),
          receipt.acknowledger(),
          null);
    }
  }

  /** The results of a batch, in the order of the request. */
  @Schema(name = "SubmitResults")
  public record Batch(List<Item> items) {}
}
