-- What the Restante console shows: samples of counters, the health of nodes, and some further facts.

-- The history of a resource. A step in which nothing changed has no row.
-- span: the length of the step in minutes. at: its end.
-- kind, subject: the kind of the resource, and its id.
-- sent, leased, finished, parked: what happened in the step.
-- stored, dead, oldest_seconds: the values at the end of the step.
-- stored_before, dead_before: the values at its start. They also hold for the earlier steps without a row.
CREATE TABLE IF NOT EXISTS sample (
  span           TINYINT  NOT NULL,
  at             DATETIME NOT NULL,
  kind           TINYINT  NOT NULL,
  subject        BIGINT   NOT NULL,
  sent           BIGINT   NOT NULL,
  leased         BIGINT   NOT NULL,
  finished       BIGINT   NOT NULL,
  parked         BIGINT   NOT NULL,
  stored         BIGINT   NOT NULL,
  dead           BIGINT   NOT NULL,
  oldest_seconds BIGINT   NULL,
  stored_before  BIGINT   NOT NULL,
  dead_before    BIGINT   NOT NULL,
  PRIMARY KEY (span, at, kind, subject)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The last sample of a resource. A resource without a row had only zeros.
-- total_*: the rising counters. sent, leased, finished, parked: their growth in the last round, which took minutes.
-- leased_at, parked_at: the last round in which these counters grew.
CREATE TABLE IF NOT EXISTS sample_counter (
  kind           TINYINT  NOT NULL,
  subject        BIGINT   NOT NULL,
  total_sent     BIGINT   NOT NULL,
  total_leased   BIGINT   NOT NULL,
  total_finished BIGINT   NOT NULL,
  total_parked   BIGINT   NOT NULL,
  stored         BIGINT   NOT NULL,
  dead           BIGINT   NOT NULL,
  oldest_seconds BIGINT   NULL,
  sent           BIGINT   NOT NULL,
  leased         BIGINT   NOT NULL,
  finished       BIGINT   NOT NULL,
  parked         BIGINT   NOT NULL,
  minutes        BIGINT   NOT NULL,
  leased_at      DATETIME NULL,
  parked_at      DATETIME NULL,
  PRIMARY KEY (kind, subject)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- One row. The node that has locked it stores the samples of a minute.
-- slot: always 1. first_at, last_at: the minutes of the first and the last round.
-- comparable: false before the first round, and after a restore has raised counters. Then a round finds no growth.
CREATE TABLE IF NOT EXISTS sample_round (
  slot       TINYINT  NOT NULL,
  first_at   DATETIME NULL,
  last_at    DATETIME NULL,
  comparable BOOLEAN  NOT NULL,
  PRIMARY KEY (slot)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- These counters only rise. Earlier builds do not update them, and no decision depends on them.
ALTER TABLE queue_counter
  ADD COLUMN IF NOT EXISTS sent_messages BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN IF NOT EXISTS parked_messages BIGINT NOT NULL DEFAULT 0;
ALTER TABLE topic_progress
  ADD COLUMN IF NOT EXISTS finished_events BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN IF NOT EXISTS parked_events BIGINT NOT NULL DEFAULT 0;

-- paused_at: NULL if the queue runs, or if an earlier build has paused it.
ALTER TABLE queue ADD COLUMN IF NOT EXISTS paused_at DATETIME(3) NULL;

-- stopped: whether an operator has ended the job.
ALTER TABLE queue_redrive ADD COLUMN IF NOT EXISTS stopped BOOLEAN NOT NULL DEFAULT FALSE;

-- status, checks: the readiness of the node, the checks as JSON. checked_at: the end of its last consistency check.
-- health_instance: the run of the node that has written these columns. Earlier builds do not write them.
ALTER TABLE node
  ADD COLUMN IF NOT EXISTS health_instance VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  ADD COLUMN IF NOT EXISTS started_at DATETIME(3) NULL,
  ADD COLUMN IF NOT EXISTS status VARCHAR(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  ADD COLUMN IF NOT EXISTS checks TEXT NULL,
  ADD COLUMN IF NOT EXISTS checked_at DATETIME(3) NULL;

-- last_used_on: the start of the last day, in UTC, on which the token was accepted.
ALTER TABLE access_token ADD COLUMN IF NOT EXISTS last_used_on DATETIME(3) NULL;

-- message_id: the message of a queue that the action concerns.
ALTER TABLE audit_record
  ADD COLUMN IF NOT EXISTS message_id VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;
