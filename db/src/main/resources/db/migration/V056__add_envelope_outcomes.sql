-- The outcomes of envelopes, their reports, and replacement. No statement copies a table.

-- acknowledgements may be OUTCOME. To add a wider CHECK, MariaDB would copy all mailboxes and block their writes.
ALTER TABLE mailbox DROP CONSTRAINT IF EXISTS mailbox_acknowledgements;

-- outcome_visible: the mailbox had OUTCOME at the submit. Only then can the other two columns have a value.
-- report_to: the id of the queue that gets the report. The queue may be deleted.
ALTER TABLE envelope
  ADD COLUMN IF NOT EXISTS outcome_visible BOOLEAN NOT NULL DEFAULT FALSE,
  ADD COLUMN IF NOT EXISTS report_to BIGINT NULL,
  ADD COLUMN IF NOT EXISTS replace_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;

ALTER TABLE quarantined_envelope
  ADD COLUMN IF NOT EXISTS outcome_visible BOOLEAN NOT NULL DEFAULT FALSE,
  ADD COLUMN IF NOT EXISTS report_to BIGINT NULL,
  ADD COLUMN IF NOT EXISTS replace_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;

-- outcome: NULL without outcome_visible. Else 1 acknowledged, 2 discarded, 3 replaced, 4 expired.
-- For tombstone_finalization, a replaced or expired envelope is discarded with the reason OTHER.
ALTER TABLE tombstone ADD COLUMN IF NOT EXISTS outcome TINYINT NULL;

-- The pending or quarantined envelope that has a replace_key. An index of envelope would cost every submit.
-- The lock of the mailbox protects its rows.
CREATE TABLE IF NOT EXISTS envelope_replaceable (
  mailbox_id  BIGINT       NOT NULL,
  sender      VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  replace_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  message_id  VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  PRIMARY KEY (mailbox_id, sender, replace_key),
  CONSTRAINT envelope_replaceable_mailbox FOREIGN KEY (mailbox_id) REFERENCES mailbox (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
