-- The sequences that deleted mailboxes and topics have used, so that a new one with the same name continues them.

-- name_hash: the SHA-256 of the domain and the path of the resource. A row outlives its domain.
CREATE TABLE IF NOT EXISTS retired_sequence (
  name_hash     BINARY(32) NOT NULL,
  last_sequence BIGINT     NOT NULL,
  PRIMARY KEY (name_hash)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- retired_sequence: the last sequence of the mailboxes that had this name before.
ALTER TABLE mailbox ADD COLUMN IF NOT EXISTS retired_sequence BIGINT NOT NULL DEFAULT 0;
