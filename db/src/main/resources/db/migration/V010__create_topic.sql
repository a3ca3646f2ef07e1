-- Topics and their events.

-- The topics and their settings.
-- filter_headers: a JSON object. For each header that is stored unencrypted, it has the position from which on this holds.
CREATE TABLE IF NOT EXISTS topic (
  id                  BIGINT      NOT NULL AUTO_INCREMENT,
  domain_id           BIGINT      NOT NULL,
  name                VARCHAR(60) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  max_events          BIGINT      NOT NULL,
  max_bytes           BIGINT      NOT NULL,
  payload_limit_bytes INT         NOT NULL,
  when_full           VARCHAR(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  retain_seconds      BIGINT      NOT NULL,
  pin_seconds         BIGINT      NOT NULL,
  max_groups          INT         NOT NULL,
  latest_per_key      BOOLEAN     NOT NULL,
  filter_headers      TEXT        CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  paused              BOOLEAN     NOT NULL,
  created_at          DATETIME(3) NOT NULL,
  PRIMARY KEY (id),
  UNIQUE KEY topic_name (domain_id, name),
  CONSTRAINT topic_domain FOREIGN KEY (domain_id) REFERENCES domain (id),
  CONSTRAINT topic_bounds CHECK (
    max_events >= 1 AND max_bytes >= 1 AND payload_limit_bytes BETWEEN 1 AND 1048576
    AND (retain_seconds = 0 OR retain_seconds >= 60) AND (pin_seconds = 0 OR pin_seconds >= 60)
    AND max_groups BETWEEN 1 AND 100000),
  CONSTRAINT topic_when_full CHECK (when_full IN ('REFUSE', 'DROP_OLDEST'))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- Each transaction that publishes events or removes them locks this row first. If its topic was deleted, the row stays
-- until the events are deleted, too.
-- first_position: the events before it are removed. Readers do not see them, although their rows may still exist.
-- next_position: the position of the next event.
-- total_events, total_bytes: of all events that were ever published. removed_events, removed_bytes: of those before
-- first_position.
-- latest_events, latest_bytes: of the rows in topic_latest. 0 if the topic keeps no latest events.
-- bodies_from, events_from: the rows of topic_body and topic_event before these positions are deleted.
-- generation: rises after a restore from a backup.
-- inconsistent_since: the counters do not match the events. Writes are refused until an administrator has repaired the
-- topic.
CREATE TABLE IF NOT EXISTS topic_counter (
  topic_id           BIGINT      NOT NULL,
  generation         BIGINT      NOT NULL,
  first_position     BIGINT      NOT NULL,
  next_position      BIGINT      NOT NULL,
  total_events       BIGINT      NOT NULL,
  total_bytes        BIGINT      NOT NULL,
  removed_events     BIGINT      NOT NULL,
  removed_bytes      BIGINT      NOT NULL,
  latest_events      BIGINT      NOT NULL,
  latest_bytes       BIGINT      NOT NULL,
  last_published_at  DATETIME(3) NOT NULL,
  bodies_from        BIGINT      NOT NULL,
  events_from        BIGINT      NOT NULL,
  inconsistent_since DATETIME(3) NULL,
  PRIMARY KEY (topic_id),
  KEY topic_counter_inconsistent_since (inconsistent_since),
  CONSTRAINT topic_counter_sound CHECK (
    first_position BETWEEN 1 AND next_position AND removed_events BETWEEN 0 AND total_events
    AND removed_bytes BETWEEN 0 AND total_bytes AND latest_events >= 0 AND latest_bytes >= 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The events without their bodies. Rows never change. After an event was removed, its row stays until its id may be used
-- again.
-- content_hash: a keyed hash of the event, to recognize a repeated one. Its first four bytes are the id of the hashing key.
-- total_events, total_bytes: of the events up to this one. With them, binary search finds the events to remove.
-- sequence: the number of the transaction that published the event.
-- null_payload: the payload is null, so the event removes its key from topic_latest.
-- filter_headers: a JSON object with the first 129 characters of the topic's filter headers, or NULL if there are none.
CREATE TABLE IF NOT EXISTS topic_event (
  topic_id       BIGINT       NOT NULL,
  position       BIGINT       NOT NULL,
  event_id       VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  content_hash   BINARY(12)   NOT NULL,
  type           VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  event_key      VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  body_bytes     INT          NOT NULL,
  total_events   BIGINT       NOT NULL,
  total_bytes    BIGINT       NOT NULL,
  published_at   DATETIME(3)  NOT NULL,
  sequence       BIGINT       NOT NULL,
  null_payload   BOOLEAN      NOT NULL DEFAULT FALSE,
  filter_headers TEXT         NULL,
  PRIMARY KEY (topic_id, position),
  UNIQUE KEY topic_event_id (topic_id, event_id),
  KEY topic_event_key (topic_id, event_key, position),
  CONSTRAINT topic_event_counts CHECK (position >= 1 AND body_bytes >= 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The payloads, headers and details of events, encrypted.
CREATE TABLE IF NOT EXISTS topic_body (
  topic_id       BIGINT       NOT NULL,
  position       BIGINT       NOT NULL,
  encryption_key INT UNSIGNED NOT NULL,
  body           MEDIUMBLOB   NOT NULL,
  PRIMARY KEY (topic_id, position)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The last removed event of each key, for topics with latest_per_key: a copy of its rows in topic_event and topic_body.
-- The lock of topic_counter ensures one row for each key. A unique index would add gap locks between topics.
CREATE TABLE IF NOT EXISTS topic_latest (
  topic_id       BIGINT       NOT NULL,
  position       BIGINT       NOT NULL,
  event_id       VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  content_hash   BINARY(12)   NOT NULL,
  type           VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  event_key      VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  body_bytes     INT          NOT NULL,
  total_events   BIGINT       NOT NULL,
  total_bytes    BIGINT       NOT NULL,
  published_at   DATETIME(3)  NOT NULL,
  sequence       BIGINT       NOT NULL,
  null_payload   BOOLEAN      NOT NULL,
  filter_headers TEXT         NULL,
  encryption_key INT UNSIGNED NOT NULL,
  body           MEDIUMBLOB   NOT NULL,
  PRIMARY KEY (topic_id, position),
  KEY topic_latest_key (topic_id, event_key)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- Numbers the transactions that publish events, in all topics.
CREATE SEQUENCE IF NOT EXISTS topic_transaction ENGINE = InnoDB;
