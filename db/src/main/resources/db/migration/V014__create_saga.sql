-- Sagas, with their data, steps and deadlines.

-- The sagas. Each transaction that changes a saga or its parts locks this row first.
-- id: a hash of the domain and the name. So a request knows it before the saga exists.
-- deadline_revision: the revision in which the deadline was set.
-- due_at: when a node handles the deadline: at deadline_at, or later after a refusal.
-- target: the path of the resource to which the deadline sends. Null if the deadline cancels the saga.
-- content_bytes: the size of the items that the deadline sends.
-- refusal, refused_at: the code of the last refused attempt, and the time of the first one.
CREATE TABLE IF NOT EXISTS saga (
  id                BIGINT       NOT NULL,
  domain_id         BIGINT       NOT NULL,
  name              VARCHAR(100) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  revision          BIGINT       NOT NULL,
  state             VARCHAR(16)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  changed_at        DATETIME(3)  NOT NULL,
  finished_at       DATETIME(3)  NULL,
  deadline_at       DATETIME(3)  NULL,
  deadline_revision BIGINT       NOT NULL,
  target            VARCHAR(160) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  content_bytes     INT          NOT NULL,
  due_at            DATETIME(3)  NULL,
  refusal           VARCHAR(32)  CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  refused_at        DATETIME(3)  NULL,
  PRIMARY KEY (id),
  UNIQUE KEY saga_name (domain_id, name),
  KEY saga_by_state (domain_id, state, name),
  KEY saga_due (due_at),
  KEY saga_finished (finished_at),
  CONSTRAINT saga_domain FOREIGN KEY (domain_id) REFERENCES domain (id),
  CONSTRAINT saga_state CHECK (
    revision >= 1 AND state IN ('RUNNING', 'TIMED_OUT', 'COMPLETED', 'CANCELLED')
    AND (finished_at IS NULL) = (state IN ('RUNNING', 'TIMED_OUT'))),
  CONSTRAINT saga_deadline CHECK (
    (due_at IS NULL) = (deadline_at IS NULL) AND (due_at IS NULL OR state = 'RUNNING')
    AND (refusal IS NULL) = (refused_at IS NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The parts of sagas.
-- number: 0 for the data, 1 to 100 for the steps, 101 for the item of the deadline.
-- step: the name of a step.
-- runs_as: the principal that stored the part. Its item is sent as this principal.
-- digest: a keyed hash of the content, to recognize a repeated step.
-- content: the data or the item, encrypted. For a step without an undo item, the encrypted content is empty.
CREATE TABLE IF NOT EXISTS saga_part (
  saga_id        BIGINT       NOT NULL,
  number         INT          NOT NULL,
  recorded_at    DATETIME(3)  NOT NULL,
  step           VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  runs_as        VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  content_bytes  INT          NOT NULL,
  digest         BINARY(12)   NOT NULL,
  encryption_key INT UNSIGNED NOT NULL,
  content        MEDIUMBLOB   NOT NULL,
  PRIMARY KEY (saga_id, number),
  CONSTRAINT saga_part_saga FOREIGN KEY (saga_id) REFERENCES saga (id) ON DELETE CASCADE,
  CONSTRAINT saga_part_number CHECK (number BETWEEN 0 AND 101 AND (step IS NULL) = (number IN (0, 101)))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
