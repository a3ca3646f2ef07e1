-- The shares of senders in a mailbox, its expired envelopes, and the last request of its receiver.

-- A share is NULL if the mailbox has none.
ALTER TABLE mailbox
  ADD COLUMN IF NOT EXISTS max_pending_count_per_sender BIGINT NULL,
  ADD COLUMN IF NOT EXISTS max_pending_bytes_per_sender BIGINT NULL,
  ADD COLUMN IF NOT EXISTS expired_count BIGINT NOT NULL DEFAULT 0;

-- The pending envelopes of a sender, without acknowledgement envelopes. A row exists only while the mailbox has a share,
-- and the sender has envelopes. The lock of the mailbox protects its rows.
CREATE TABLE IF NOT EXISTS mailbox_sender (
  mailbox_id    BIGINT      NOT NULL,
  sender        VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  pending_count BIGINT      NOT NULL,
  pending_bytes BIGINT      NOT NULL,
  PRIMARY KEY (mailbox_id, sender),
  CONSTRAINT mailbox_sender_mailbox FOREIGN KEY (mailbox_id) REFERENCES mailbox (id) ON DELETE CASCADE,
  CONSTRAINT mailbox_sender_counters CHECK (pending_count >= 1 AND pending_bytes >= 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The table has no foreign key, so that a write does not wait for the lock of the mailbox.
CREATE TABLE IF NOT EXISTS mailbox_receiver (
  mailbox_id BIGINT      NOT NULL,
  seen_at    DATETIME(3) NOT NULL,
  PRIMARY KEY (mailbox_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

ALTER TABLE sample ADD COLUMN IF NOT EXISTS expired BIGINT NOT NULL DEFAULT 0;

ALTER TABLE sample_counter ADD COLUMN IF NOT EXISTS total_expired BIGINT NOT NULL DEFAULT 0;
