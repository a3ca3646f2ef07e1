package io.restante.delivery.mailbox;

/**
 * The extent of the envelopes that a batch has read from one mailbox.
 *
 * @param last the highest sequence, or 0
 * @param envelopes also counts those that the scan passes
 */
record ForwardPage(long last, int envelopes, boolean hasMore) {
  static final ForwardPage EMPTY = new ForwardPage(0, 0, false);
}
