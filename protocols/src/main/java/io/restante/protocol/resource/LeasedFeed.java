package io.restante.protocol.resource;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.ReceiveRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A source whose messages are leased: a queue or a group. */
abstract class LeasedFeed implements MessageFeed {
  private static final int LEASE_SECONDS = 60;

  private final boolean showsTokens;
  private final boolean complete;
  private Duration lease;

  LeasedFeed(FeedRequest request) {
    this.showsTokens = request.showsTokens();
    this.complete = request.complete();
  }

  abstract int maxLeaseSeconds();

  @Override
  public final void readSettings() {
    lease = Duration.ofSeconds(Math.min(LEASE_SECONDS, maxLeaseSeconds()));
  }

  @Override
  public final Optional<Duration> lease() {
    return Optional.of(lease);
  }

  final ReceiveRequest request(int messages) {
    return new ReceiveRequest(null, messages, PAGE_BYTES, lease)
        .withComplete(complete)
        .allowingLarger();
  }

  /** Returns the token for the annotation of a message, or null. */
  final String shown(String token) {
    return showsTokens ? token : null;
  }

  static List<RequestDecision<DeliverySettlement>> items(List<DeliverySettlement> deliveries) {
    return deliveries.stream().map(RequestDecision::of).toList();
  }
}
