-- Selectors, large messages, temporary topics, and shared subscriptions that are not durable.

-- payload_limit_bytes may be 15 MiB.
ALTER TABLE queue DROP CONSTRAINT IF EXISTS queue_bounds, ADD CONSTRAINT queue_bounds CHECK (
  max_attempts BETWEEN 1 AND 1000 AND max_stored_messages >= 1 AND max_stored_bytes >= 1
  AND max_in_flight_messages >= 1 AND max_in_flight_bytes >= 1 AND max_lease_seconds BETWEEN 1 AND 43200
  AND retry_base_millis >= 0 AND retry_max_millis >= retry_base_millis AND retry_factor > 0
  AND payload_limit_bytes BETWEEN 1 AND 15728640);
ALTER TABLE topic DROP CONSTRAINT IF EXISTS topic_bounds, ADD CONSTRAINT topic_bounds CHECK (
  max_events >= 1 AND max_bytes >= 1 AND payload_limit_bytes BETWEEN 1 AND 15728640
  AND (retain_seconds = 0 OR retain_seconds >= 60) AND (pin_seconds = 0 OR pin_seconds >= 60)
  AND max_groups BETWEEN 1 AND 100000);

-- temporary_until: NULL for a usual topic. The node of its connection extends it, and any node deletes the topic after
-- this time.
ALTER TABLE topic ADD COLUMN IF NOT EXISTS temporary_until DATETIME(3) NULL;
ALTER TABLE topic ADD KEY IF NOT EXISTS topic_temporary (temporary_until);

-- The consumers of temporary groups. The last one that leaves deletes its group.
CREATE TABLE IF NOT EXISTS topic_consumer (
  group_id    BIGINT      NOT NULL,
  consumer_id VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  PRIMARY KEY (group_id, consumer_id),
  CONSTRAINT topic_consumer_group FOREIGN KEY (group_id) REFERENCES topic_group (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The correlation ids of unfinished messages. Receives with a selector write the rows, and a timer deletes those whose
-- message is finished. The table has no foreign key, because each acknowledgement of each queue would check it.
-- hash: a keyed hash of the queue and the id. It reveals no id, and does not show equal ids in two queues.
CREATE TABLE IF NOT EXISTS queue_correlation (
  queue_id BIGINT     NOT NULL,
  sequence BIGINT     NOT NULL,
  hash     BINARY(16) NOT NULL,
  PRIMARY KEY (queue_id, sequence),
  KEY queue_correlation_hash (queue_id, hash, sequence)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- How far queue_correlation is complete for a queue.
-- last_sequence: each unfinished message up to this one has a row, if it has a correlation id.
-- probe: the hash of a fixed text, by which a node finds the hashing key of the rows.
CREATE TABLE IF NOT EXISTS queue_correlation_end (
  queue_id      BIGINT     NOT NULL,
  last_sequence BIGINT     NOT NULL,
  probe         BINARY(16) NOT NULL,
  PRIMARY KEY (queue_id),
  CONSTRAINT queue_correlation_end_queue FOREIGN KEY (queue_id) REFERENCES queue (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
