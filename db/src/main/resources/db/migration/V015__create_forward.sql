-- Transfers: the forwards that send the messages of a queue to another queue.

-- peer: the name of another installation in the server's settings. NULL if the target is in this installation.
-- since_fence: the next fence of the queue at the last change of target or prefix.
-- revision: rises with each PUT and each change of the back-off, so that the result of an older batch changes neither.
-- next_at: the time of the next trial. It is set exactly while the forward backs off.
CREATE TABLE IF NOT EXISTS queue_forward (
  queue_id      BIGINT       NOT NULL,
  peer          VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  domain        VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  queue         VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  prefix        VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  since_fence   BIGINT       NOT NULL,
  runs_as       VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  revision      BIGINT       NOT NULL,
  created_at    DATETIME(3)  NOT NULL,
  accepted_at   DATETIME(3)  NULL,
  failing_since DATETIME(3)  NULL,
  failures      INT          NOT NULL,
  last_error    VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  next_at       DATETIME(3)  NULL,
  PRIMARY KEY (queue_id),
  CONSTRAINT queue_forward_queue FOREIGN KEY (queue_id) REFERENCES queue (id) ON DELETE CASCADE,
  CONSTRAINT queue_forward_failing CHECK (
    failures = 0 AND failing_since IS NULL AND last_error IS NULL AND next_at IS NULL
    OR failures > 0 AND failing_since IS NOT NULL AND last_error IS NOT NULL AND next_at IS NOT NULL)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
