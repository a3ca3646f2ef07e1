package io.restante.web.record;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.restante.engine.resource.ResourcePage;
import io.restante.platform.precondition.TaggedSettings;
import io.restante.record.store.CollectionRow;
import io.restante.record.store.CollectionSettings;
import io.restante.web.json.ProtectedParts;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A collection with its settings and counters. The counters include expired records until they are
 * deleted.
 */
@Schema(name = "Collection")
public record CollectionView(
    String domain,
    String collection,
    long maxRecords,
    long maxBytes,
    int maxRecordBytes,
    Long ttlSeconds,
    long recordCount,
    long recordBytes,
    boolean inconsistent,
    Instant createdAt,
    @JsonProperty("protected") ProtectedParts protection,
    long fullPercent,
    long lastRevision,
    String etag)
    implements TaggedSettings {
  static CollectionView of(String domain, CollectionRow row) {
    CollectionSettings settings = row.settings();
    return new CollectionView(
        domain,
        row.name(),
        settings.maxRecords(),
        settings.maxBytes(),
        settings.maxRecordBytes(),
        settings.ttlSeconds(),
        row.totals().recordCount(),
        row.totals().recordBytes(),
        row.inconsistent(),
        row.createdAt(),
        ProtectedParts.of(row.protection()),
        Math.max(
            100 * row.totals().recordCount() / settings.maxRecords(),
            100 * row.totals().recordBytes() / settings.maxBytes()),
        row.totals().nextRevision() - 1,
        row.etag());
  }

  /** A page of the list of collections. */
  @Schema(name = "CollectionPage")
  public record Page(
      List<CollectionView> collections, long total, boolean hasMore, String nextCursor) {
    static Page of(ResourcePage<CollectionView> page) {
      return new Page(page.items(), page.total(), page.hasMore(), page.nextCursor());
    }
  }
}
