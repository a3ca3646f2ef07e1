package io.restante.web.admin;

import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.RecordedEntry;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A page of the audit, newest records first. */
@Schema(name = "AuditPage")
public record AuditView(List<Item> records, String nextCursor, boolean hasMore) {
  /**
   * The record of one action.
   *
   * @param principalId absent if Restante acted by itself, or if the caller is unknown
   * @param detail more facts about the action, such as the number of removed rows; absent if there
   *     are none
   */
  @Schema(name = "AuditRecord")
  public record Item(
      Instant at,
      String principalId,
      String action,
      String domain,
      String resource,
      String outcome,
      String requestId,
      String detail,
      String messageId,
      List<String> changes) {
    static Item of(RecordedEntry recorded) {
      AuditEntry entry = recorded.entry();
      return new Item(
          recorded.at(),
          entry.principalId(),
          entry.action(),
          entry.domain(),
          entry.resource(),
          entry.outcome(),
          entry.requestId(),
          entry.detail(),
          entry.messageId(),
          entry.changes().isEmpty() ? null : entry.changes());
    }
  }
}
