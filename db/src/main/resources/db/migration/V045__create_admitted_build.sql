-- The builds whose nodes may use this database.

-- A node writes its row of node before it serves, and that row refers to this table. So no other build can start.
-- A node adds its own build unless all builds here are later. The completion of an upgrade deletes the earlier ones.
-- Until then, the earliest row measures how long no node of an earlier build has reported:
-- heartbeats: a checksum of the heartbeats of these nodes at the time checked_at.
-- silent_since: when the checksum last changed, plus the time in which no node has checked it.
CREATE TABLE IF NOT EXISTS admitted_build (
  last_migration INT         NOT NULL,
  version        VARCHAR(64) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  heartbeats     BIGINT      NULL,
  silent_since   DATETIME(3) NULL,
  checked_at     DATETIME(3) NULL,
  PRIMARY KEY (last_migration)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- A database that no node has used has no earlier build to go back to.
INSERT IGNORE INTO admitted_build (last_migration, version)
  SELECT 44, '0.7.0' FROM DUAL WHERE EXISTS (SELECT 1 FROM node) OR EXISTS (SELECT 1 FROM principal);

-- If an older node has started since the check of older-nodes.sql, its row stays, and the next statement fails.
DELETE FROM node WHERE schema_version < 44 AND (health_instance = instance AND status = 'STOPPED'
  OR seen_at NOT BETWEEN UTC_TIMESTAMP(3) - INTERVAL 30 SECOND AND UTC_TIMESTAMP(3) + INTERVAL 1 DAY);

-- The released builds print the name of this key when they fail to start.
ALTER TABLE node ADD FOREIGN KEY IF NOT EXISTS this_build_is_too_old_for_the_database (schema_version)
  REFERENCES admitted_build (last_migration) ON DELETE CASCADE;

-- Each admitted build can read the data of these features. An ignored duplicate would be a warning in the log.
INSERT IGNORE INTO feature (name, enabled_at)
  SELECT all_features.name, UTC_TIMESTAMP(3)
  FROM (SELECT 'event-ranges' AS name UNION SELECT 'queue-intake' UNION SELECT 'prepared-commits'
    UNION SELECT 'change-notifications' UNION SELECT 'inbox-reservations') all_features
  WHERE all_features.name NOT IN (SELECT name FROM feature);
