-- Consumer groups of topics.

-- A group stores only what is unfinished: an event has a row from its first lease to its acknowledgement.

-- The groups and their settings. filter is a JSON object with the lists "types" and "keys", and the object "headers".
CREATE TABLE IF NOT EXISTS topic_group (
  id                BIGINT      NOT NULL AUTO_INCREMENT,
  topic_id          BIGINT      NOT NULL,
  name              VARCHAR(60) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  filter            MEDIUMTEXT  NOT NULL,
  ordering          VARCHAR(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  parked_head       VARCHAR(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  max_window        INT         NOT NULL,
  max_dead_letters  INT         NOT NULL,
  max_attempts      INT         NOT NULL,
  max_lease_seconds INT         NOT NULL,
  retry_base_millis BIGINT      NOT NULL,
  retry_max_millis  BIGINT      NOT NULL,
  retry_factor      DOUBLE      NOT NULL,
  retry_jitter      VARCHAR(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  created_at        DATETIME(3) NOT NULL,
  PRIMARY KEY (id),
  UNIQUE KEY topic_group_name (topic_id, name),
  CONSTRAINT topic_group_topic FOREIGN KEY (topic_id) REFERENCES topic (id) ON DELETE CASCADE,
  CONSTRAINT topic_group_bounds CHECK (
    max_window BETWEEN 1 AND 100000 AND max_dead_letters BETWEEN 1 AND 100000 AND max_attempts BETWEEN 1 AND 1000
    AND max_lease_seconds BETWEEN 1 AND 43200 AND retry_base_millis >= 1 AND retry_max_millis >= retry_base_millis
    AND retry_factor > 0),
  CONSTRAINT topic_group_ordering CHECK (ordering IN ('COMPETING', 'STRICT_PER_KEY')),
  CONSTRAINT topic_group_parked_head CHECK (
    parked_head IN ('CONTINUE', 'PAUSE') OR parked_head = 'BLOCK' AND ordering = 'STRICT_PER_KEY'),
  CONSTRAINT topic_group_retry_jitter CHECK (retry_jitter IN ('NONE', 'FULL'))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- How far a group has come. Each transaction that changes anything of the group locks this row first.
-- generation: rises with each seek and each change of the filter. Delivery tokens are only valid for one generation.
-- pause: NULL, or why the group delivers nothing.
-- checkpoint: all events up to this position are finished or excluded by the filter.
-- issued: all events up to this position were examined.
-- unfinished: the number of rows in topic_delivery.
-- delivered: how many events above the checkpoint were ever leased. oldest_number: its value when the first unfinished
-- event above the checkpoint was leased; 0 if there is none.
-- occupied: the number of rows in topic_delivery that count towards the window.
-- replay_from: the first position that is being replayed; 0 if there is none.
-- received_at: the time of the last receive. Receives without events store it at most every ten seconds.
-- first_due: no row in topic_delivery is due earlier. A search begins there.
-- arrivals: rises when an event can be leased again, so that nodes notify their waiting consumers.
CREATE TABLE IF NOT EXISTS topic_progress (
  group_id           BIGINT      NOT NULL,
  topic_id           BIGINT      NOT NULL,
  generation         BIGINT      NOT NULL,
  pause              VARCHAR(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  checkpoint         BIGINT      NOT NULL,
  issued             BIGINT      NOT NULL,
  unfinished         BIGINT      NOT NULL,
  delivered          BIGINT      NOT NULL,
  oldest_number      BIGINT      NOT NULL,
  replay_from        BIGINT      NOT NULL,
  occupied           BIGINT      NOT NULL,
  next_fence         BIGINT      NOT NULL,
  first_due          DATETIME(3) NOT NULL,
  dead_letters       BIGINT      NOT NULL,
  arrivals           BIGINT      NOT NULL,
  received_at        DATETIME(3) NOT NULL,
  inconsistent_since DATETIME(3) NULL,
  PRIMARY KEY (group_id),
  KEY topic_progress_topic (topic_id),
  KEY topic_progress_inconsistent_since (inconsistent_since),
  CONSTRAINT topic_progress_group FOREIGN KEY (group_id) REFERENCES topic_group (id) ON DELETE CASCADE,
  CONSTRAINT topic_progress_pause CHECK (pause IN ('ADMINISTRATOR', 'DEAD_LETTER')),
  CONSTRAINT topic_progress_sound CHECK (
    checkpoint BETWEEN 0 AND issued AND unfinished >= 0 AND dead_letters >= 0 AND next_fence >= 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The events that a group has leased and not finished.
-- event_key: NULL unless the group has strict order.
-- state: 0 SCHEDULED, 1 READY, 2 LEASED, 3 WAITING for its key. Dead letters: 4 PAUSING the group, 5 BLOCKING its key.
-- due_at: when the event can be leased again. NULL in the states 3 to 5. So topic_delivery_due also finds the waiting
-- events of a key.
-- number: the number of the delivery, for the window. 0 if the group had finished the event before a replay or a redrive.
-- redrives: how often the event was redriven. If this is not 0, the event has a row in topic_dead_letter.
CREATE TABLE IF NOT EXISTS topic_delivery (
  group_id  BIGINT       NOT NULL,
  position  BIGINT       NOT NULL,
  event_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  state     TINYINT      NOT NULL,
  fence     BIGINT       NOT NULL,
  attempts  INT          NOT NULL,
  holder    UUID         NOT NULL,
  due_at    DATETIME(3)  NULL,
  number    BIGINT       NOT NULL,
  redrives  INT          NOT NULL,
  first_at  DATETIME(3)  NOT NULL,
  PRIMARY KEY (group_id, position),
  KEY topic_delivery_due (group_id, due_at, event_key, position),
  CONSTRAINT topic_delivery_group FOREIGN KEY (group_id) REFERENCES topic_group (id) ON DELETE CASCADE,
  CONSTRAINT topic_delivery_state CHECK (
    state IN (0, 1, 2) AND due_at IS NOT NULL OR state IN (3, 4, 5) AND due_at IS NULL)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The keys with unfinished events, in groups with strict order. A key has one row, however many events wait.
-- head: the position of the only event of the key that can be leased.
-- waiting: how many events of the key are WAITING in topic_delivery.
-- oldest: the position of the first event of the key that the group has never finished; 0 if there is none. This event
-- has a row in topic_delivery.
-- passed_over: how many examined events wait behind the oldest one. They have no rows.
CREATE TABLE IF NOT EXISTS topic_busy_key (
  group_id    BIGINT       NOT NULL,
  event_key   VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  head        BIGINT       NOT NULL,
  waiting     BIGINT       NOT NULL,
  oldest      BIGINT       NOT NULL,
  passed_over BIGINT       NOT NULL,
  PRIMARY KEY (group_id, event_key),
  CONSTRAINT topic_busy_key_group FOREIGN KEY (group_id) REFERENCES topic_group (id) ON DELETE CASCADE,
  CONSTRAINT topic_busy_key_counts CHECK (
    head >= 1 AND waiting >= 0 AND passed_over >= 0 AND (oldest >= 1 OR passed_over = 0))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The events that failed for good in a group. Their bodies outlive a purge.
CREATE TABLE IF NOT EXISTS topic_dead_letter (
  topic_id BIGINT       NOT NULL,
  position BIGINT       NOT NULL,
  group_id BIGINT       NOT NULL,
  reason   VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  attempts INT          NOT NULL,
  first_at DATETIME(3)  NOT NULL,
  last_at  DATETIME(3)  NOT NULL,
  redriven BOOLEAN      NOT NULL,
  redrives INT          NOT NULL,
  PRIMARY KEY (topic_id, position, group_id),
  KEY topic_dead_letter_group (group_id, position),
  CONSTRAINT topic_dead_letter_group FOREIGN KEY (group_id) REFERENCES topic_group (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The deliveries of receives with a requestId, so that a retry gets the same ones. deliveries is a JSON list with
-- [position, fence] for each delivery.
CREATE TABLE IF NOT EXISTS topic_receipt (
  group_id     BIGINT        NOT NULL,
  principal_id VARCHAR(36)   CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  request_id   VARCHAR(128)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  fingerprint  BINARY(32)    NOT NULL,
  deliveries   VARCHAR(8000) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  created_at   DATETIME(3)   NOT NULL,
  PRIMARY KEY (group_id, principal_id, request_id),
  KEY topic_receipt_created_at (created_at),
  CONSTRAINT topic_receipt_group FOREIGN KEY (group_id) REFERENCES topic_group (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
