-- The shares of senders in queues, and facts that later requests need of an envelope. No statement copies a table.

-- The messages that the forward of a mailbox has stored. A row counts only while its message is unfinished, so a queue
-- need not know this table. A task deletes the other rows, also those of deleted queues.
CREATE TABLE IF NOT EXISTS forwarded_message (
  mailbox_id BIGINT       NOT NULL,
  queue_id   BIGINT       NOT NULL,
  sender     VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  message_id VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  body_bytes INT          NOT NULL,
  PRIMARY KEY (mailbox_id, queue_id, sender, message_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- state_visible: the mailbox had other acknowledgements than NONE at the submit. NULL in rows of earlier releases.
-- waiting_since: when the first of the envelopes was accepted that this one has replaced. NULL if it replaced none.
ALTER TABLE envelope
  ADD COLUMN IF NOT EXISTS state_visible BOOLEAN NULL,
  ADD COLUMN IF NOT EXISTS waiting_since DATETIME(3) NULL;

ALTER TABLE quarantined_envelope
  ADD COLUMN IF NOT EXISTS state_visible BOOLEAN NULL,
  ADD COLUMN IF NOT EXISTS waiting_since DATETIME(3) NULL;

ALTER TABLE tombstone ADD COLUMN IF NOT EXISTS state_visible BOOLEAN NULL;

-- released_count: the releases from quarantine. A cursor from before a release begins again.
ALTER TABLE mailbox ADD COLUMN IF NOT EXISTS released_count BIGINT NOT NULL DEFAULT 0;
