-- The expiry of messages, the queues to which dead letters go, and messages that replace others.

-- A number or a name is NULL if the queue does not have the setting.
ALTER TABLE queue
  ADD COLUMN IF NOT EXISTS default_ttl_seconds BIGINT NULL,
  ADD COLUMN IF NOT EXISTS parks_expired BOOLEAN NOT NULL DEFAULT FALSE,
  ADD COLUMN IF NOT EXISTS dead_letter_queue VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  ADD COLUMN IF NOT EXISTS expiry_queue VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  ADD COLUMN IF NOT EXISTS max_replace_delay_seconds BIGINT NULL,
  ADD COLUMN IF NOT EXISTS is_last_value BOOLEAN NOT NULL DEFAULT FALSE;

ALTER TABLE topic_group
  ADD COLUMN IF NOT EXISTS dead_letter_queue VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;

ALTER TABLE queue_counter ADD COLUMN IF NOT EXISTS expired_messages BIGINT NOT NULL DEFAULT 0;

ALTER TABLE sample_counter ADD COLUMN IF NOT EXISTS expired_at DATETIME NULL;

-- All five are NULL for a message without a replace key. They never change, and count only in the first generation.
ALTER TABLE queue_message
  ADD COLUMN IF NOT EXISTS replace_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  ADD COLUMN IF NOT EXISTS replace_sender VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  ADD COLUMN IF NOT EXISTS replaces_others BOOLEAN NULL,
  ADD COLUMN IF NOT EXISTS replace_rank BIGINT NULL,
  ADD COLUMN IF NOT EXISTS chain_since DATETIME(3) NULL;

-- The ready and scheduled messages that have a replace key. The sequence is no part of the primary key, so that the next
-- message reuses the row, and a search passes no deleted rows during a backup. The ordering key is empty for none.
CREATE TABLE IF NOT EXISTS queue_replaceable (
  queue_id     BIGINT       NOT NULL,
  replace_key  VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  sender       VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  ordering_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  sequence     BIGINT       NOT NULL,
  PRIMARY KEY (queue_id, replace_key, sender, ordering_key)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- One row for each deadLetterQueue and expiryQueue: in whose name dead letters are moved, and why some stay. The source
-- is a queue or a group. A new target or principal gets a new row.
CREATE TABLE IF NOT EXISTS dead_letter_route (
  id            BIGINT       NOT NULL AUTO_INCREMENT,
  queue_id      BIGINT       NULL,
  group_id      BIGINT       NULL,
  of_expired    BOOLEAN      NOT NULL,
  target        VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  runs_as       VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  failing_since DATETIME(3)  NULL,
  last_error    VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  error_detail  TEXT         NULL,
  PRIMARY KEY (id),
  CONSTRAINT dead_letter_route_queue FOREIGN KEY (queue_id) REFERENCES queue (id) ON DELETE CASCADE,
  CONSTRAINT dead_letter_route_group FOREIGN KEY (group_id) REFERENCES topic_group (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
