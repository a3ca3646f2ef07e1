package io.restante.engine.command.prepared;

import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;

/** The settlement by which a prepared commit ends a pin, in a queue or a group. */
public record PinSettlement(Settlement how, DeliverySettlement delivery) {
  public static PinSettlement of(CommitOutcome ending) {
    return switch (ending.kind()) {
      case FINISH -> new PinSettlement(Settlement.ACK, DeliverySettlement.of("pin"));
      case RELEASE -> new PinSettlement(Settlement.RELEASE, DeliverySettlement.of("pin"));
      case NACK ->
          new PinSettlement(
              Settlement.NACK,
              new DeliverySettlement(
                  "pin", null, CommitOutcome.ROLLBACK, false, null, ending.detail()));
    };
  }
}
