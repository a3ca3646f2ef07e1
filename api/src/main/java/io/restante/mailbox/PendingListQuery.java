package io.restante.mailbox;

import io.restante.identifier.Identifiers;
import java.time.Instant;
import java.util.Objects;

/**
 * A request for a page of the pending envelopes of a domain.
 *
 * @param domain the domain
 * @param acceptedBefore selects the envelopes that were accepted before this time; null selects all
 * @param prefix selects the mailboxes whose names begin with it; null or empty selects all
 * @param cursor {@link PendingListPage#nextCursor} of the previous page, or null. It is valid for
 *     one day, for the same caller, domain, time and prefix
 * @param limit the greatest number of envelopes, 1 to 100
 */
public record PendingListQuery(
    String domain, Instant acceptedBefore, String prefix, String cursor, int limit) {
  /**
   * @throws io.restante.error.ValidationFailedException if the domain or the prefix is malformed,
   *     or the limit is out of bounds
   */
  public PendingListQuery {
    Identifiers.require("domain", domain);
    prefix = Objects.requireNonNullElse(prefix, "");
    if (!prefix.isEmpty()) {
      Identifiers.require("prefix", prefix);
    }
    PullQuery.requireLimit(limit);
  }

  /** Returns the request for the first 50 envelopes that were accepted before a time. */
  public static PendingListQuery of(String domain, Instant acceptedBefore) {
    return new PendingListQuery(domain, acceptedBefore, "", null, PullQuery.DEFAULT_LIMIT);
  }

  /** Returns the same request for the page after a {@link PendingListPage#nextCursor}. */
  public PendingListQuery after(String nextCursor) {
    return new PendingListQuery(domain, acceptedBefore, prefix, nextCursor, limit);
  }
}
