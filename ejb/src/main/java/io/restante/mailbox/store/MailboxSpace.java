package io.restante.mailbox.store;

/** An amount of mailbox quota, in envelopes and bytes. A change of the amount may be negative. */
public record MailboxSpace(long envelopes, long bytes) {
  public static final MailboxSpace NONE = new MailboxSpace(0, 0);

  public MailboxSpace plus(MailboxSpace other) {
    return new MailboxSpace(envelopes + other.envelopes, bytes + other.bytes);
  }

  /**
   * Returns true if this amount nearly fills a limit: it uses 90 % of the envelopes or the bytes,
   * or leaves no room for a large envelope. An envelope above half of the bytes does not count for
   * this, because a single byte would nearly fill a small limit.
   *
   * @param maxEnvelopes null for no limit, as for {@code maxBytes}
   */
  boolean isNear(Long maxEnvelopes, Long maxBytes, long maxEnvelopeBytes) {
    return (maxEnvelopes != null && maxEnvelopes - envelopes <= maxEnvelopes / 10)
        || (maxBytes != null
            && (maxBytes - bytes <= maxBytes / 10
                || maxBytes - bytes < Math.min(maxEnvelopeBytes, maxBytes / 2)));
  }

  /** Returns false if no envelopes can have these numbers. */
  public boolean isPossible() {
    return envelopes > 0 ? bytes >= 0 : equals(NONE);
  }
}
