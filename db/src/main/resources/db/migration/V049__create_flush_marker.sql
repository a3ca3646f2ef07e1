-- Rows that are written only to make InnoDB flush its log. Nothing reads them.

-- id: 0 for the row that reads share. Any other row is deleted by the transaction that inserts it.
-- number: a value of UUID_SHORT(), so that each write changes the row.
CREATE TABLE IF NOT EXISTS flush_marker (
  id     BIGINT          NOT NULL,
  number BIGINT UNSIGNED NOT NULL,
  PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
