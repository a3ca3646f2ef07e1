-- Keeps the nodes of release 7 out, and removes what they have left.

-- If such a node has started since the check of older-nodes.sql, its row stays, and so does its build.
DELETE FROM node WHERE schema_version < 57 AND (health_instance = instance AND status = 'STOPPED'
  OR seen_at NOT BETWEEN UTC_TIMESTAMP(3) - INTERVAL 30 SECOND AND UTC_TIMESTAMP(3) + INTERVAL 1 DAY);

DELETE FROM admitted_build
  WHERE last_migration < 57 AND NOT EXISTS (SELECT 1 FROM node WHERE schema_version < 57 LOCK IN SHARE MODE);

-- Fails if the build has stayed, because the subquery then has two rows.
SET @restante_barred = (SELECT 1 UNION ALL SELECT 1 FROM admitted_build WHERE last_migration < 57);

DROP TABLE IF EXISTS feature;

-- Releases 6 and 7 have kept the grants of a device when they deleted its mailbox. A task ends these grants, in the
-- order of the principals. The only row has the last principal that is done. The task deletes it at the end.
CREATE TABLE IF NOT EXISTS leftover_grant_scan (
  slot      INT    NOT NULL,
  principal BIGINT NOT NULL,
  PRIMARY KEY (slot)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

INSERT IGNORE INTO leftover_grant_scan (slot, principal) VALUES (1, 0);
