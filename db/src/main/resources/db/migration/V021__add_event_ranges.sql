-- One row for the events of a receive, and the switch that allows such rows.

-- events: the number of events that the row stands for, at most 100. Each further one has the next position, the next
-- fence and the next number. Earlier builds read only the first.
ALTER TABLE topic_delivery ADD COLUMN IF NOT EXISTS events TINYINT NOT NULL DEFAULT 1;

-- The features that are switched on. They store what earlier builds cannot read, without a request that asks for it.
CREATE TABLE IF NOT EXISTS feature (
  name       VARCHAR(32) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  enabled_at DATETIME(3) NOT NULL,
  PRIMARY KEY (name)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- A database that no node has used has no earlier build to go back to.
INSERT IGNORE INTO feature (name, enabled_at)
  SELECT 'event-ranges', UTC_TIMESTAMP(3) FROM DUAL
  WHERE NOT EXISTS (SELECT 1 FROM node) AND NOT EXISTS (SELECT 1 FROM principal);
