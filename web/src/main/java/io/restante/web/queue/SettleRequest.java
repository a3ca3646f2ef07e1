package io.restante.web.queue;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.restante.error.ValidationFailedException;
import io.restante.pipeline.Decision;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.web.request.Items;
import java.time.Duration;
import java.util.List;

/** The deliveries to settle, 1 to 100. Each is settled or refused by itself. */
public record SettleRequest(List<Item> items) {
  /**
   * A delivery to settle.
   *
   * @param leaseSeconds only for a renewal: how long the lease lasts from now
   * @param reason only for a nack: why the attempt failed
   * @param isFinal only for a nack: true parks the message at once
   */
  public record Item(
      String token, Integer leaseSeconds, String reason, @JsonProperty("final") Boolean isFinal) {
    public DeliverySettlement toDelivery(Settlement settlement) {
      if (leaseSeconds != null && settlement != Settlement.RENEW) {
        throw new ValidationFailedException(
            "leaseSeconds", "must be absent unless a lease is renewed");
      }
      if (reason != null && settlement != Settlement.NACK) {
        throw new ValidationFailedException("reason", "must be absent unless an attempt failed");
      }
      if (isFinal != null && settlement != Settlement.NACK) {
        throw new ValidationFailedException("final", "must be absent unless an attempt failed");
      }
      return new DeliverySettlement(
          token,
          leaseSeconds == null ? ReceiveRequest.DEFAULT_LEASE : Duration.ofSeconds(leaseSeconds),
          reason,
          Boolean.TRUE.equals(isFinal));
    }
  }

  /** Returns a request that acknowledges deliveries. */
  static SettleRequest ofTokens(List<String> tokens) {
    return new SettleRequest(
        tokens.stream().map(token -> new Item(token, null, null, null)).toList());
  }

  List<Decision<DeliverySettlement>> toDeliveries(Settlement settlement) {
    return Items.require(items).stream()
        .map(item -> Decision.from(() -> item.toDelivery(settlement)))
        .toList();
  }
}
