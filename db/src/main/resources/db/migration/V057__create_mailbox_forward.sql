-- The forwards from mailboxes to queues. No statement copies a table.

-- forwarded: mailbox_forward has a row for the mailbox. The lock of the mailbox protects both.
ALTER TABLE mailbox ADD COLUMN IF NOT EXISTS forwarded BOOLEAN NOT NULL DEFAULT FALSE;

-- queue: a name in the domain of the mailbox. The queue may be deleted.
-- revision: rises with each change of the settings, so that the result of an earlier batch is not stored.
CREATE TABLE IF NOT EXISTS mailbox_forward (
  mailbox_id    BIGINT       NOT NULL,
  queue         VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  device_names  BOOLEAN      NOT NULL,
  runs_as       VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  revision      BIGINT       NOT NULL,
  created_at    DATETIME(3)  NOT NULL,
  accepted_at   DATETIME(3)  NULL,
  failing_since DATETIME(3)  NULL,
  last_error    VARCHAR(64)  CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  PRIMARY KEY (mailbox_id),
  CONSTRAINT mailbox_forward_mailbox FOREIGN KEY (mailbox_id) REFERENCES mailbox (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
