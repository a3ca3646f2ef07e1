-- The change log, from which the caches of all nodes learn of changed principals and resources.

-- One row with the number and the stamp of the last change. A writer locks it last, and until its commit. So the
-- numbers have no gaps, and rise in the order of the commits.
CREATE TABLE IF NOT EXISTS change_counter (
  id     TINYINT NOT NULL,
  number BIGINT  NOT NULL,
  stamp  BIGINT  NOT NULL,
  PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

INSERT IGNORE INTO change_counter (id, number, stamp) VALUES (1, 0, 0);

-- The last changes, as a ring buffer: a new change overwrites the oldest one. stamp is random, and tells two changes
-- apart that have got the same number before and after a restore. changed_id is the id of the principal or resource.
CREATE TABLE IF NOT EXISTS change_log (
  slot       INT         NOT NULL,
  number     BIGINT      NOT NULL,
  stamp      BIGINT      NOT NULL,
  kind       VARCHAR(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  changed_id VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  PRIMARY KEY (slot),
  KEY change_log_number (number)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- A database that no node has used has no earlier build to go back to.
INSERT IGNORE INTO feature (name, enabled_at)
  SELECT 'change-notifications', UTC_TIMESTAMP(3) FROM DUAL
  WHERE NOT EXISTS (SELECT 1 FROM node) AND NOT EXISTS (SELECT 1 FROM principal);
