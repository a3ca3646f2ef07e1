package io.restante.access.audit;

import java.util.List;

/**
 * A page of the audit trail, newest entries first.
 *
 * @param position where the next page begins
 * @param hasMore whether there were older entries when the page was read
 */
public record AuditPage(List<RecordedEntry> entries, long position, boolean hasMore) {
  public AuditPage {
    entries = List.copyOf(entries);
  }
}
