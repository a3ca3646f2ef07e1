package io.restante.record.store;

import io.restante.access.Protection;
import io.restante.engine.body.ProtectionColumn;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/**
 * The entity with the settings of a collection, which is a key-value store. The counters in the
 * same row are changed by SQL: see {@link CollectionRow}.
 */
@Entity
@Table(name = "collection")
class RecordCollection {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private long id;

  @Column(name = "domain_id", updatable = false)
  private long domainId;

  @Column(updatable = false)
  private String name;

  @Column(name = "created_at", updatable = false)
  private Instant createdAt;

  @Column(name = "max_records")
  private long maxRecords;

  @Column(name = "max_bytes")
  private long maxBytes;

  @Column(name = "max_record_bytes")
  private int maxRecordBytes;

  @Column(name = "ttl_seconds")
  private Long ttlSeconds;

  @Column(name = "protection")
  private String protection;

  protected RecordCollection() {}

  RecordCollection(long domainId, String name, Instant createdAt) {
    this.domainId = domainId;
    this.name = name;
    this.createdAt = createdAt;
  }

  void change(CollectionSettings settings, Protection parts) {
    protection = ProtectionColumn.write(parts);
    maxRecords = settings.maxRecords();
    maxBytes = settings.maxBytes();
    maxRecordBytes = settings.maxRecordBytes();
    ttlSeconds = settings.ttlSeconds();
  }
}
