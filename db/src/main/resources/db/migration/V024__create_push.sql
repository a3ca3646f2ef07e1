-- Pushes: Restante receives the messages of a queue or the events of a group, and sends each to an HTTP endpoint.

-- queue_id, group_id: exactly one is set. The id of a deleted push is never used again.
-- target: the URL and the secrets, encrypted with the key encryption_key.
-- revision and the columns after it: as in queue_forward.
CREATE TABLE IF NOT EXISTS push (
  id              BIGINT          NOT NULL AUTO_INCREMENT,
  queue_id        BIGINT          NULL,
  group_id        BIGINT          NULL,
  target          VARBINARY(2400) NOT NULL,
  encryption_key  INT UNSIGNED    NOT NULL,
  body            VARCHAR(16)     CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  timeout_seconds INT             NOT NULL,
  concurrency     INT             NOT NULL,
  runs_as         VARCHAR(36)     CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  revision        BIGINT          NOT NULL,
  created_at      DATETIME(3)     NOT NULL,
  accepted_at     DATETIME(3)     NULL,
  failing_since   DATETIME(3)     NULL,
  failures        INT             NOT NULL,
  last_error      VARCHAR(128)    CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  next_at         DATETIME(3)     NULL,
  PRIMARY KEY (id),
  UNIQUE KEY push_of_queue (queue_id),
  UNIQUE KEY push_of_group (group_id),
  CONSTRAINT push_queue FOREIGN KEY (queue_id) REFERENCES queue (id) ON DELETE CASCADE,
  CONSTRAINT push_group FOREIGN KEY (group_id) REFERENCES topic_group (id) ON DELETE CASCADE,
  CONSTRAINT push_source CHECK ((queue_id IS NULL) <> (group_id IS NULL)),
  CONSTRAINT push_body CHECK (body IN ('DELIVERY', 'PAYLOAD')),
  CONSTRAINT push_bounds CHECK (timeout_seconds BETWEEN 1 AND 600 AND concurrency BETWEEN 1 AND 32),
  CONSTRAINT push_failing CHECK (
    failures = 0 AND failing_since IS NULL AND last_error IS NULL AND next_at IS NULL
    OR failures > 0 AND failing_since IS NOT NULL AND last_error IS NOT NULL AND next_at IS NOT NULL)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
