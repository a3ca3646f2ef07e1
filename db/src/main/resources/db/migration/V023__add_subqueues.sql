-- Priorities, fairness keys, and the two limits of a queue.

-- Both columns are NULL for a plain message, which has priority 4 and no fairness key.
ALTER TABLE queue_message
  ADD COLUMN IF NOT EXISTS priority TINYINT NULL,
  ADD COLUMN IF NOT EXISTS fairness_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;

-- NULL if the queue has no such limit.
ALTER TABLE queue
  ADD COLUMN IF NOT EXISTS max_in_flight_per_key INT NULL,
  ADD COLUMN IF NOT EXISTS max_leases_per_second DOUBLE NULL;

-- turns: NULL while the queue has no row in subqueue. Otherwise a JSON list of 22 numbers: the number of these rows, and
-- the turn of the plain messages. Then, for each priority, the number of turns and a number that none of them is below.
-- rate_until: the time up to which leases have used the rate of the queue, in nanoseconds since 1970.
ALTER TABLE queue_counter
  ADD COLUMN IF NOT EXISTS turns VARCHAR(500) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  ADD COLUMN IF NOT EXISTS rate_until BIGINT NULL;

-- The messages with one fairness key and one priority, except the plain ones. A row exists while a count is above 0.
-- fairness_key: empty for messages without a key.
-- ready: the number of rows in subqueue_place. None of them is before first_place.
-- turn: a number from next_sequence. The lowest turn of a priority gets the next lease. NULL if the subqueue has no
-- ready message, or if its key is at max_in_flight_per_key.
CREATE TABLE IF NOT EXISTS subqueue (
  queue_id     BIGINT       NOT NULL,
  fairness_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  priority     TINYINT      NOT NULL,
  ready        BIGINT       NOT NULL,
  in_flight    BIGINT       NOT NULL,
  first_place  BIGINT       NOT NULL,
  turn         BIGINT       NULL,
  PRIMARY KEY (queue_id, fairness_key, priority),
  KEY subqueue_turn (queue_id, priority, turn)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The order of the ready messages of a subqueue. With strict order, only the first message of each ordering key has a
-- row.
CREATE TABLE IF NOT EXISTS subqueue_place (
  queue_id     BIGINT       NOT NULL,
  fairness_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  priority     TINYINT      NOT NULL,
  place        BIGINT       NOT NULL,
  sequence     BIGINT       NOT NULL,
  PRIMARY KEY (queue_id, fairness_key, priority, place)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
