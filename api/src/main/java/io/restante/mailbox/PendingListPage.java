package io.restante.mailbox;

import java.util.List;

/**
 * A page of the pending envelopes of a domain. It can be empty although more follow, because a
 * request reads a limited number of rows.
 *
 * @param envelopes the envelopes, by the names of their mailboxes and then by their sequences
 * @param nextCursor the cursor for {@link PendingListQuery#after}, or null on the last page
 */
public record PendingListPage(List<ListedEnvelope> envelopes, String nextCursor) {
  public PendingListPage {
    envelopes = List.copyOf(envelopes);
  }

  /** Returns true if the list continues after this page. */
  public boolean hasMore() {
    return nextCursor != null;
  }
}
