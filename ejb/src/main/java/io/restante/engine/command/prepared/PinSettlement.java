package io.restante.engine.command.prepared;

import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;

/**
 * Maps the outcome of a {@linkplain io.restante.engine.prepared.PreparedCommit prepared commit} to
 * the acknowledgement, release or nack of a message that it has received. This ends the pin, the
 * lease without expiry that has held the message in its queue or group.
 */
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
