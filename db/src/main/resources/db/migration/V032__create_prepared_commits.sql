-- The sends and acknowledgements of applications that wait for a commit in another transaction.

-- prepared: NULL, or the room that prepared commits have reserved in the resource, in the order of their preparation.
ALTER TABLE mailbox ADD COLUMN IF NOT EXISTS prepared TEXT CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;

ALTER TABLE topic_counter ADD COLUMN IF NOT EXISTS prepared TEXT CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;

ALTER TABLE queue_counter ADD COLUMN IF NOT EXISTS prepared TEXT CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;

-- A row is one send or acknowledgement. A transaction inserts or deletes all rows of a commit, under the locks of their
-- resources.
-- millis, nonce: the id of the commit.
-- origin: where the commit is decided. Only part 0 has it, and the flag restored.
-- pinned: the sequence or position of an acknowledged message. NULL for a send.
-- item_id: the id of a send. NULL for an acknowledgement.
-- facts: the other columns that the message will have, as a JSON array.
-- purpose: the text for which the body is encrypted.
CREATE TABLE IF NOT EXISTS prepared_part (
  millis         BIGINT       NOT NULL,
  nonce          BIGINT       NOT NULL,
  part           INT          NOT NULL,
  origin         TEXT         NULL,
  restored       BOOLEAN      NOT NULL DEFAULT FALSE,
  kind           VARCHAR(16)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  resource_id    BIGINT       NOT NULL,
  pinned         BIGINT       NULL,
  item_id        VARCHAR(255) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  body_bytes     INT          NOT NULL,
  facts          TEXT         NOT NULL,
  purpose        TEXT         NULL,
  encryption_key INT UNSIGNED NULL,
  body           MEDIUMBLOB   NULL,
  PRIMARY KEY (millis, nonce, part)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The decisions of the transactions on RestanteDS. The database of an application has a table like this one.
CREATE TABLE IF NOT EXISTS restante_decision (
  id           VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  installation VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  outcome      VARCHAR(9)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  probes       INT         NOT NULL,
  PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- A database that no node has used has no earlier build to go back to.
INSERT IGNORE INTO feature (name, enabled_at)
  SELECT 'prepared-commits', UTC_TIMESTAMP(3) FROM DUAL
  WHERE NOT EXISTS (SELECT 1 FROM node) AND NOT EXISTS (SELECT 1 FROM principal);
