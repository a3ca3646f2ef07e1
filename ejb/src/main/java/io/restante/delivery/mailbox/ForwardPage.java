package io.restante.delivery.mailbox;

import java.util.Set;

/**
 * The extent of the envelopes that a batch has read from one mailbox.
 *
 * @param last the highest sequence, or 0
 * @param envelopes also counts those that the scan passes
 * @param atShare the senders with an envelope for which their {@link QueueShare} has no room
 */
record ForwardPage(long last, int envelopes, boolean hasMore, Set<String> atShare) {

  static final ForwardPage EMPTY = new ForwardPage(0, 0, false, Set.of());
}
