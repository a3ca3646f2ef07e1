-- By these rows, a node tells the other nodes which resources have something new for their waiting consumers.
-- announcer is a random id of one start of a node. Its rows are a ring buffer: a new row overwrites the oldest one.
-- resources has kinds and ids, such as 'QUEUE:7 MAILBOX:12'. The rows are hints, and may be deleted at any time.
CREATE TABLE IF NOT EXISTS announcement (
  announcer BIGINT     NOT NULL,
  slot      INT        NOT NULL,
  number    BIGINT     NOT NULL,
  resources MEDIUMTEXT CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  PRIMARY KEY (announcer, slot),
  KEY announcement_number (announcer, number)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
