-- Schedules, with their items and their history.

-- The schedules. Each transaction that changes a schedule or sends for it locks this row.
-- runs_as: the principal of the last PUT. The schedule sends as this principal.
-- target: a path such as queues/reports. It has no foreign key, so a target that is created again is found again.
-- zone_data: the version of the time zone data with which next_at was calculated.
-- decided_through: all instants up to this time were sent or skipped, or are older than the plan.
-- next_at: the first instant that is not decided. Null if the schedule has ended.
-- due_at: when a node looks at the row: later than next_at with a spread, or after a refusal.
-- last_sent_at, last_run_at, backfilled_through: the latest instants that the plan, a run and a backfill have sent.
-- skipped_as, skipped_from: the last entry of the plan's history, if further skipped occurrences may extend it.
-- refusal, refused_at: the code of the last refused attempt, and the time of the first one.
CREATE TABLE IF NOT EXISTS schedule (
  id                 BIGINT       NOT NULL AUTO_INCREMENT,
  domain_id          BIGINT       NOT NULL,
  name               VARCHAR(100) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  revision           BIGINT       NOT NULL,
  runs_as            VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  target             VARCHAR(160) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  content_bytes      INT          NOT NULL,
  plan_type          VARCHAR(8)   CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  plan               VARCHAR(256) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  time_zone          VARCHAR(64)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  starts_at          DATETIME(3)  NOT NULL,
  ends_at            DATETIME(3)  NULL,
  catch_up           INT          NOT NULL,
  grace_seconds      INT          NOT NULL,
  ttl_seconds        INT          NOT NULL,
  spread_seconds     INT          NOT NULL,
  overlap            VARCHAR(8)   CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  paused_at          DATETIME(3)  NULL,
  paused_by          VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  note               VARCHAR(256) NULL,
  zone_data          VARCHAR(16)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  decided_through    DATETIME(3)  NOT NULL,
  next_at            DATETIME(3)  NULL,
  due_at             DATETIME(3)  NULL,
  ended_at           DATETIME(3)  NULL,
  last_sent_at       DATETIME(3)  NULL,
  last_run_at        DATETIME(3)  NULL,
  backfilled_through DATETIME(3)  NULL,
  skipped_as         VARCHAR(16)  CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  skipped_from       DATETIME(3)  NULL,
  refusal            VARCHAR(32)  CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  refused_at         DATETIME(3)  NULL,
  PRIMARY KEY (id),
  UNIQUE KEY schedule_name (domain_id, name),
  KEY schedule_due (due_at),
  KEY schedule_zone_data (zone_data),
  KEY schedule_ended (ended_at),
  CONSTRAINT schedule_domain FOREIGN KEY (domain_id) REFERENCES domain (id),
  CONSTRAINT schedule_bounds CHECK (
    revision >= 1 AND plan_type IN ('CRON', 'EVERY', 'AT') AND overlap IN ('ALLOW', 'SKIP', 'REPLACE')
    AND catch_up BETWEEN 0 AND 1000 AND grace_seconds BETWEEN 0 AND 86400 AND ttl_seconds >= 0
    AND spread_seconds BETWEEN 0 AND 3600),
  CONSTRAINT schedule_state CHECK (
    (due_at IS NULL) = (paused_at IS NOT NULL OR ended_at IS NOT NULL) AND (next_at IS NULL) = (ended_at IS NOT NULL)
    AND (refusal IS NULL) = (refused_at IS NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The item that each schedule sends, encrypted.
CREATE TABLE IF NOT EXISTS schedule_content (
  schedule_id    BIGINT       NOT NULL,
  encryption_key INT UNSIGNED NOT NULL,
  content        MEDIUMBLOB   NOT NULL,
  PRIMARY KEY (schedule_id),
  CONSTRAINT schedule_content_schedule FOREIGN KEY (schedule_id) REFERENCES schedule (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The history. Consecutive skipped occurrences are one row, from due_at to last_due_at. It has no foreign key, because a
-- long history of a deleted schedule is removed later, in batches.
CREATE TABLE IF NOT EXISTS schedule_occurrence (
  schedule_id BIGINT      NOT NULL,
  due_at      DATETIME(3) NOT NULL,
  origin      VARCHAR(8)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  last_due_at DATETIME(3) NOT NULL,
  occurrences BIGINT      NOT NULL,
  outcome     VARCHAR(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  decided_at  DATETIME(3) NOT NULL,
  PRIMARY KEY (schedule_id, due_at, origin),
  KEY schedule_occurrence_decided (decided_at),
  CONSTRAINT schedule_occurrence_range CHECK (
    last_due_at >= due_at AND occurrences >= 1 AND (outcome <> 'SENT' OR occurrences = 1))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
