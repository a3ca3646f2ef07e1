-- The sends and acknowledgements that transactions of applications write without the lock of a queue.

-- marked_at: NULL, or when an application has acknowledged this leased message. A batch then finishes it.
ALTER TABLE queue_message ADD COLUMN IF NOT EXISTS marked_at DATETIME(3) NULL;

-- has_gate: whether the queue has a row in queue_gate. Other queues have no marks and no intake.
ALTER TABLE queue_counter ADD COLUMN IF NOT EXISTS has_gate BOOLEAN NOT NULL DEFAULT FALSE;

-- A transaction that inserts into the intake holds a shared lock on this row. The row has no foreign key, because
-- batches lock the row of the queue.
-- version: a random number, new with each change of the policy and with each restore.
-- epoch: the epoch of all rows of the queue in queue_intake. It rises now and then, while the queue has no such row.
CREATE TABLE IF NOT EXISTS queue_gate (
  queue_id BIGINT NOT NULL,
  version  BIGINT NOT NULL,
  epoch    BIGINT NOT NULL,
  PRIMARY KEY (queue_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The messages that applications have committed, until a batch moves them to queue_message and queue_body.
-- epoch: a search reads one epoch, so it does not pass the deleted rows of earlier ones.
-- number: the microseconds since 1970, which only rise on each node. They are not in the order of the commits.
CREATE TABLE IF NOT EXISTS queue_intake (
  queue_id       BIGINT       NOT NULL,
  epoch          BIGINT       NOT NULL,
  number         BIGINT       NOT NULL,
  message_id     VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  sent_at        DATETIME(3)  NOT NULL,
  content_hash   BINARY(12)   NOT NULL,
  body_bytes     INT          NOT NULL,
  not_before     DATETIME(3)  NULL,
  expires_at     DATETIME(3)  NULL,
  priority       TINYINT      NULL,
  fairness_key   VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  encryption_key INT UNSIGNED NOT NULL,
  body           MEDIUMBLOB   NOT NULL,
  PRIMARY KEY (queue_id, epoch, number, message_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- A database that no node has used has no earlier build to go back to.
INSERT IGNORE INTO feature (name, enabled_at)
  SELECT 'queue-intake', UTC_TIMESTAMP(3) FROM DUAL
  WHERE NOT EXISTS (SELECT 1 FROM node) AND NOT EXISTS (SELECT 1 FROM principal);
