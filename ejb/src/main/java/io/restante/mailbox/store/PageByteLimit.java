package io.restante.mailbox.store;

import java.util.List;

/**
 * The limits for the bodies of one answer or one transaction, in bytes. A first body that is larger
 * than the limit is returned alone. A hundred bodies of 4 MiB would need too much memory.
 */
public enum PageByteLimit {
  PULL(8 << 20),
  /** The answer of a drain may be stored for a retry, in one row. */
  DRAIN(6 << 20),
  /** A forward has each body in memory twice: as it was read, and as a message. */
  FORWARD(2 << 20);

  private final long limit;

  PageByteLimit(long limit) {
    this.limit = limit;
  }

  public long limit() {
    return limit;
  }

  /** Returns the first envelopes, as many as fit into the limit. */
  public List<StoredEnvelope> cut(List<StoredEnvelope> envelopes) {
    long bytes = 0;
    for (int i = 0; i < envelopes.size(); i++) {
      bytes += envelopes.get(i).head().bodyBytes();
      if (i > 0 && bytes > limit) {
        return envelopes.subList(0, i);
      }
    }
    return envelopes;
  }
}
