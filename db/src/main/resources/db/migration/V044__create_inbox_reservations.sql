-- The messages of the inbox that are completed if a transaction on an application's own datasource has committed.

-- reserved_by: NULL, or the id of that commit. Only an open message has one.
ALTER TABLE inbox ADD COLUMN IF NOT EXISTS reserved_by VARCHAR(30) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;

-- A row is one reserved message. The first five columns are those of prepared_part. A transaction inserts or deletes
-- all rows of a commit, under the locks of their rows in inbox. A later commit may take over the message of an aborted one.
CREATE TABLE IF NOT EXISTS inbox_reservation (
  millis     BIGINT       NOT NULL,
  nonce      BIGINT       NOT NULL,
  part       INT          NOT NULL,
  origin     TEXT         NULL,
  restored   BOOLEAN      NOT NULL DEFAULT FALSE,
  domain     VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  scope      VARCHAR(128) NOT NULL,
  message_id VARCHAR(200) NOT NULL,
  PRIMARY KEY (millis, nonce, part)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- A database that no node has used has no earlier build to go back to.
INSERT IGNORE INTO feature (name, enabled_at)
  SELECT 'inbox-reservations', UTC_TIMESTAMP(3) FROM DUAL
  WHERE NOT EXISTS (SELECT 1 FROM node) AND NOT EXISTS (SELECT 1 FROM principal);
