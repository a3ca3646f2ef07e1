-- Collections and their records.

-- The collections, with their settings and counters. Each transaction that changes records locks this row first.
-- record_count, record_bytes: of all rows in record, also the expired ones. The bytes are those of keys and values.
-- first_expiry: no record expires before this time. Null if no record expires.
-- inconsistent_since: the counters do not match the records. Writes are refused until an administrator has repaired the
-- collection.
CREATE TABLE IF NOT EXISTS collection (
  id                 BIGINT       NOT NULL AUTO_INCREMENT,
  domain_id          BIGINT       NOT NULL,
  name               VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  max_records        BIGINT       NOT NULL,
  max_bytes          BIGINT       NOT NULL,
  max_record_bytes   INT          NOT NULL,
  ttl_seconds        BIGINT       NULL,
  record_count       BIGINT       NOT NULL DEFAULT 0,
  record_bytes       BIGINT       NOT NULL DEFAULT 0,
  next_revision      BIGINT       NOT NULL DEFAULT 1,
  first_expiry       DATETIME(3)  NULL,
  inconsistent_since DATETIME(3)  NULL,
  created_at         DATETIME(3)  NOT NULL,
  PRIMARY KEY (id),
  UNIQUE KEY collection_name (domain_id, name),
  CONSTRAINT collection_domain FOREIGN KEY (domain_id) REFERENCES domain (id),
  CONSTRAINT collection_bounds CHECK (
    max_records >= 1 AND max_record_bytes BETWEEN 1 AND 1048576 AND max_bytes >= max_record_bytes
    AND (ttl_seconds IS NULL OR ttl_seconds >= 1)),
  CONSTRAINT collection_counters CHECK (record_count >= 0 AND record_bytes >= 0 AND next_revision >= 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The records. Readers do not see an expired one, although its row may still exist.
-- value_bytes: the size of the value before its encryption.
-- digest: a keyed hash of the input that an inbox has handled. Null if no inbox wrote the record.
CREATE TABLE IF NOT EXISTS record (
  collection_id  BIGINT       NOT NULL,
  record_key     VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  revision       BIGINT       NOT NULL,
  value_bytes    INT          NOT NULL,
  digest         BINARY(32)   NULL,
  updated_at     DATETIME(3)  NOT NULL,
  expires_at     DATETIME(3)  NULL,
  encryption_key INT UNSIGNED NOT NULL,
  value          MEDIUMBLOB   NOT NULL,
  PRIMARY KEY (collection_id, record_key),
  KEY record_expiry (collection_id, expires_at),
  CONSTRAINT record_counts CHECK (revision >= 1 AND value_bytes >= 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
