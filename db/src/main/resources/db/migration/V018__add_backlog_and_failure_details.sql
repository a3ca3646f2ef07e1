-- The backlog of queues, and the details of dead letters.
-- Builds with this migration also read ids with all visible ASCII characters, JSON with up to 64 levels, and more forms
-- of cron expressions.

-- ready_messages, scheduled_messages: the numbers of messages in these states.
-- counted_stamp: the stamp for which both numbers are true. A build without this migration changes only the stamp, so
-- that the messages are counted again.
ALTER TABLE queue_counter
  ADD COLUMN IF NOT EXISTS ready_messages BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN IF NOT EXISTS scheduled_messages BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN IF NOT EXISTS counted_stamp BIGINT NULL;

-- The free text of the nack that parked a message, encrypted. The row is deleted with the dead letter.
-- position: the sequence of the message.
-- failure: the fence of the nack. If the message has another one, the row is left from an earlier failure.
CREATE TABLE IF NOT EXISTS queue_failure (
  queue_id       BIGINT          NOT NULL,
  position       BIGINT          NOT NULL,
  failure        BIGINT          NOT NULL,
  encryption_key INT UNSIGNED    NOT NULL,
  detail         VARBINARY(2048) NOT NULL,
  PRIMARY KEY (queue_id, position),
  CONSTRAINT queue_failure_queue FOREIGN KEY (queue_id) REFERENCES queue (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The same for the dead letters of groups.
-- failure: last_at of the dead letter, in milliseconds since 1970.
CREATE TABLE IF NOT EXISTS topic_failure (
  group_id       BIGINT          NOT NULL,
  position       BIGINT          NOT NULL,
  failure        BIGINT          NOT NULL,
  encryption_key INT UNSIGNED    NOT NULL,
  detail         VARBINARY(2048) NOT NULL,
  PRIMARY KEY (group_id, position),
  CONSTRAINT topic_failure_group FOREIGN KEY (group_id) REFERENCES topic_group (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
