package io.restante.web.record;

import io.restante.engine.resource.UpsertResult;
import io.restante.record.StoredRecord;
import io.restante.record.service.RecordService;
import io.restante.record.store.RecordRow;
import io.restante.web.json.ProtectedParts;
import io.restante.web.json.RawJson;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A record.
 *
 * @param value absent in lists
 */
@Schema(name = "StoredRecord")
public record RecordView(
    String key,
    long revision,
    Instant updatedAt,
    Instant expiresAt,
    @Schema(implementation = Object.class) RawJson value,
    ProtectedParts redacted) {
  static RecordView of(StoredRecord record) {
    return new RecordView(
        record.key(),
        record.revision(),
        record.updatedAt(),
        record.expiresAt(),
        new RawJson(record.value()),
        ProtectedParts.of(record.redacted()));
  }

  private static RecordView listed(RecordRow row) {
    return new RecordView(
        row.id().key(), row.revision(), row.updatedAt(), row.expiresAt(), null, null);
  }

  /** A page of records, in the order of their keys. */
  @Schema(name = "RecordPage")
  public record Page(List<RecordView> records, boolean hasMore, String nextCursor) {
    static Page of(RecordService.Page page) {
      return new Page(
          page.records().stream().map(RecordView::listed).toList(),
          page.hasMore(),
          page.nextCursor());
    }
  }

  /**
   * The result of a write.
   *
   * @param revision absent if the record was deleted or only checked
   */
  @Schema(name = "WrittenRecord")
  public record Written(Long revision) {
    public static Written of(UpsertResult<Long> change) {
      return new Written(change.state());
    }
  }
}
