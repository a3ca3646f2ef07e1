package io.restante.queue;

import java.util.List;

/**
 * The result of a receive from a queue or a group.
 *
 * @param <D> the type of the deliveries
 * @param deliveries the deliveries. Empty if no message is available
 * @param neededBytes the size of the next message, if there are no deliveries because it is larger
 *     than {@link ReceiveRequest#maxBytes()}. Otherwise null
 * @param leaseSeconds the length of the leases, if the limit of the queue or group has shortened
 *     the default. Otherwise null
 * @param cursor for the next request with the same selector. Null without a selector
 */
public record DeliveryPage<D>(
    List<D> deliveries, Integer neededBytes, Integer leaseSeconds, String cursor) {

  /** Returns this result with a cursor. */
  public DeliveryPage<D> withCursor(String next) {
    return new DeliveryPage<>(deliveries, neededBytes, leaseSeconds, next);
  }

  /** Returns a result that has only deliveries. */
  public static <D> DeliveryPage<D> of(List<D> deliveries) {
    return new DeliveryPage<>(deliveries, null, null, null);
  }

  /** Returns the result of a request to a queue or group with this limit of leases. */
  public static <D> DeliveryPage<D> of(
      List<D> deliveries, Integer neededBytes, ReceiveRequest request, int maxLeaseSeconds) {
    boolean shortened =
        !deliveries.isEmpty() && !request.leaseWithin(maxLeaseSeconds).equals(request.lease());
    return new DeliveryPage<>(
        deliveries, neededBytes, shortened ? (Integer) maxLeaseSeconds : null, null);
  }
}
