package io.restante.mailbox.administration;

import java.util.List;

/**
 * A page of a {@link ReceiverScan}. In a search by time, it can be empty although more follow.
 *
 * @param nextCursor null if all items were examined
 */
public record ScannedPage<T>(List<T> items, String nextCursor) {}
