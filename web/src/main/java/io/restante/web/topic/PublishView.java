package io.restante.web.topic;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.topic.PublishReceipt;
import io.restante.web.error.Problem;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The receipt for an event. */
@Schema(name = "PublishReceipt")
public record PublishView(String eventId, long position, Instant publishedAt, boolean duplicate) {
  private static final int PUBLISHED = 201;
  private static final int DUPLICATE = 200;

  public static PublishView of(PublishReceipt receipt) {
    return new PublishView(
        receipt.eventId(), receipt.position(), receipt.publishedAt(), receipt.duplicate());
  }

  static int status(PublishReceipt receipt) {
    return receipt.duplicate() ? DUPLICATE : PUBLISHED;
  }

  /** The result for one event of a batch: its receipt, or the problem. */
  @Schema(name = "PublishResult")
  public record Item(
      int status,
      String eventId,
      Long position,
      Instant publishedAt,
      Boolean duplicate,
      Problem problem) {
    static Item of(RequestDecision<PublishReceipt> decision, String eventId, String requestId) {
      if (decision.refusal() != null) {
        Problem problem = Problem.of(decision.refusal(), requestId);
        return new Item(problem.status(), eventId, null, null, null, problem);
      }
      PublishReceipt receipt = decision.result();
      return new Item(
          PublishView.status(receipt),
          receipt.eventId(),
          receipt.position(),
          receipt.publishedAt(),
          receipt.duplicate(),
          null);
    }
  }

  /** The results of a batch, in the order of the request. */
  @Schema(name = "PublishResults")
  public record Batch(List<Item> items) {}
}
