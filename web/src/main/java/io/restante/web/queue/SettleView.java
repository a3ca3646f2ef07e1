package io.restante.web.queue;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.RestanteException;
import io.restante.queue.MessageState;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The result for each delivery, in the order of the request. */
@Schema(name = "SettleResults")
public record SettleView(List<Item> items) {
  static SettleView of(List<RequestDecision<MessageState>> decisions) {
    return new SettleView(decisions.stream().map(Item::of).toList());
  }

  /**
   * The result for one delivery.
   *
   * @param result the new state of the message, or an error code
   * @param detail the reason for an error
   */
  @Schema(name = "SettleResult")
  public record Item(String result, String detail) {
    public static Item of(RequestDecision<MessageState> decision) {
      return decision.refusal() == null
          ? new Item(decision.result().name(), null)
          : refused(decision.refusal());
    }

    static Item refused(RestanteException refusal) {
      return new Item(refusal.code().name(), refusal.getMessage());
    }
  }
}
