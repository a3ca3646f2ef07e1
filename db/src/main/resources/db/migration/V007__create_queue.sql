-- Work queues and their messages.

-- The queues and their policies. Delivery tokens are only valid for one incarnation of their queue. After a restore
-- from a backup, a new incarnation makes all earlier tokens invalid.
CREATE TABLE IF NOT EXISTS queue (
  id                       BIGINT       NOT NULL AUTO_INCREMENT,
  domain_id                BIGINT       NOT NULL,
  name                     VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  incarnation              VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  max_attempts             INT          NOT NULL,
  max_stored_messages      BIGINT       NOT NULL,
  max_stored_bytes         BIGINT       NOT NULL,
  max_in_flight_messages   BIGINT       NOT NULL,
  max_in_flight_bytes      BIGINT       NOT NULL,
  max_lease_seconds        INT          NOT NULL,
  retry_base_millis        BIGINT       NOT NULL,
  retry_max_millis         BIGINT       NOT NULL,
  retry_factor             DOUBLE       NOT NULL,
  retry_jitter             VARCHAR(16)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  max_dead_letter_messages BIGINT       NULL,
  max_dead_letter_bytes    BIGINT       NULL,
  ordering                 VARCHAR(16)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  parked_head              VARCHAR(16)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  payload_limit_bytes      INT          NOT NULL,
  paused                   BOOLEAN      NOT NULL,
  created_at               DATETIME(3)  NOT NULL,
  PRIMARY KEY (id),
  UNIQUE KEY queue_name (domain_id, name),
  CONSTRAINT queue_domain FOREIGN KEY (domain_id) REFERENCES domain (id),
  CONSTRAINT queue_bounds CHECK (
    max_attempts BETWEEN 1 AND 1000 AND max_stored_messages >= 1 AND max_stored_bytes >= 1
    AND max_in_flight_messages >= 1 AND max_in_flight_bytes >= 1 AND max_lease_seconds BETWEEN 1 AND 43200
    AND retry_base_millis >= 1 AND retry_max_millis >= retry_base_millis AND retry_factor > 0
    AND payload_limit_bytes BETWEEN 1 AND 1048576),
  CONSTRAINT queue_dead_letters CHECK (
    max_dead_letter_messages BETWEEN 1 AND max_stored_messages
    AND max_dead_letter_bytes BETWEEN 1 AND max_stored_bytes),
  CONSTRAINT queue_retry_jitter CHECK (retry_jitter IN ('NONE', 'FULL')),
  CONSTRAINT queue_order CHECK (
    ordering = 'STRICT_PER_KEY' AND parked_head IN ('CONTINUE', 'BLOCK')
    OR ordering = 'COMPETING' AND parked_head = 'CONTINUE')
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- Each transaction that changes a queue locks this row first.
-- stamp: a random number, new with every commit that changes anything of the queue. If it is the one that a node
-- remembers, what the node remembers of the queue is true.
-- next_sequence: the next number for a message, and for a place in an order. next_fence: the number of the next lease.
-- arrivals: rises when more messages can be leased, so that nodes notify their waiting consumers.
-- inconsistent_since: the counters do not match the messages. Writes are refused until an administrator has repaired the
-- queue.
--
-- The other columns tell searches where to begin, so that they skip deleted and finished rows:
-- next_unread: the ready messages from this sequence on are leased in the order in which they arrived. All other ready
-- messages have a row in queue_place.
-- first_ready: no ready message in queue_place has an earlier place. NULL if there is none.
-- first_timer: no row in queue_timer is due earlier. NULL if there is none.
-- first_retained: retention has passed all messages before this sequence. Those from here on were sent at
-- retained_since or later. retained_since is NULL if there are none.
CREATE TABLE IF NOT EXISTS queue_counter (
  queue_id             BIGINT      NOT NULL,
  stamp                BIGINT      NOT NULL,
  stored_messages      BIGINT      NOT NULL,
  stored_bytes         BIGINT      NOT NULL,
  in_flight_messages   BIGINT      NOT NULL,
  in_flight_bytes      BIGINT      NOT NULL,
  dead_letter_messages BIGINT      NOT NULL,
  dead_letter_bytes    BIGINT      NOT NULL,
  next_sequence        BIGINT      NOT NULL,
  next_fence           BIGINT      NOT NULL,
  arrivals             BIGINT      NOT NULL,
  next_unread          BIGINT      NOT NULL,
  first_ready          BIGINT      NULL,
  first_timer          DATETIME(3) NULL,
  first_retained       BIGINT      NOT NULL,
  retained_since       DATETIME(3) NULL,
  inconsistent_since   DATETIME(3) NULL,
  PRIMARY KEY (queue_id),
  KEY queue_counter_inconsistent_since (inconsistent_since),
  CONSTRAINT queue_counter_queue FOREIGN KEY (queue_id) REFERENCES queue (id) ON DELETE CASCADE,
  CONSTRAINT queue_counter_sound CHECK (
    stored_messages >= 0 AND stored_bytes >= 0 AND in_flight_messages >= 0 AND in_flight_bytes >= 0
    AND dead_letter_messages >= 0 AND dead_letter_bytes >= 0 AND next_sequence >= 1 AND next_fence >= 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The messages without their bodies. A row stays until retention deletes it. The indexes have only columns that never
-- change, so a lease or an acknowledgement changes no index. Columns that each lease changes have a fixed length, so that
-- InnoDB updates them in place.
-- content_hash: a keyed hash of the message and its producer, to recognize a repeated message. Its first four bytes are
-- the id of the hashing key. Of a forwarded message, it covers the origin instead of the content.
-- state: 0 SCHEDULED, 1 READY, 2 LEASED, 3 ACKED, 4 DEAD_LETTERED, 5 CANCELLED, 6 EXPIRED, 7 PENDING_DEAD_LETTER.
-- fence, holder: the number and the consumer of the last lease.
-- state_time: if LEASED, the end of the lease. If SCHEDULED, when the message becomes ready. Otherwise, when it got its
-- state.
-- place: the place among the ready messages, or among the dead letters.
-- key_place: the place among the messages with the same ordering key.
-- finished_by: the digest of the atomic command that acknowledged the message. Otherwise zeros.
-- hops: how often the message was forwarded on its way to this queue.
-- forward_fence: the number of the first lease that a forward took. A redrive clears it.
CREATE TABLE IF NOT EXISTS queue_message (
  queue_id      BIGINT       NOT NULL,
  sequence      BIGINT       NOT NULL,
  message_id    VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  content_hash  BINARY(12)   NOT NULL,
  body_bytes    INT          NOT NULL,
  enqueued_at   DATETIME(3)  NOT NULL,
  state         TINYINT      NOT NULL,
  state_version BIGINT       NOT NULL,
  generation    INT          NOT NULL,
  attempts      INT          NOT NULL,
  fence         BIGINT       NOT NULL,
  holder        UUID         NOT NULL,
  state_time    DATETIME(3)  NOT NULL,
  place         BIGINT       NOT NULL,
  finished_by   BINARY(16)   NOT NULL DEFAULT '',
  hops          TINYINT      NOT NULL DEFAULT 0,
  forward_fence BIGINT       NULL,
  ordering_key  VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  key_place     BIGINT       NULL,
  expires_at    DATETIME(3)  NULL,
  reason        VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  PRIMARY KEY (queue_id, sequence),
  UNIQUE KEY queue_message_id (queue_id, message_id),
  CONSTRAINT queue_message_state CHECK (state BETWEEN 0 AND 7),
  CONSTRAINT queue_message_counts CHECK (
    body_bytes >= 0 AND state_version >= 1 AND generation >= 1 AND attempts >= 0 AND fence >= 0),
  CONSTRAINT queue_message_order CHECK ((ordering_key IS NULL) = (key_place IS NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The payloads and headers of messages, encrypted. A row is deleted when its message is finished.
CREATE TABLE IF NOT EXISTS queue_body (
  queue_id       BIGINT       NOT NULL,
  sequence       BIGINT       NOT NULL,
  encryption_key INT UNSIGNED NOT NULL,
  body           MEDIUMBLOB   NOT NULL,
  PRIMARY KEY (queue_id, sequence)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The order of dead letters (state 4), and of ready messages (state 1) that are not leased in the order in which they
-- arrived: they were released, retried, delayed or redriven, or the queue has strict order. With strict order, only the
-- first message of each ordering key has a row.
CREATE TABLE IF NOT EXISTS queue_place (
  queue_id BIGINT  NOT NULL,
  state    TINYINT NOT NULL,
  place    BIGINT  NOT NULL,
  sequence BIGINT  NOT NULL,
  PRIMARY KEY (queue_id, state, place, sequence)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The messages that later messages with the same ordering key wait for, in their order.
CREATE TABLE IF NOT EXISTS queue_order (
  queue_id     BIGINT       NOT NULL,
  ordering_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  place        BIGINT       NOT NULL,
  sequence     BIGINT       NOT NULL,
  PRIMARY KEY (queue_id, ordering_key, place, sequence)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The times at which messages may change: a lease or a delay ends, or a message expires. One row is for all messages
-- from first_sequence to last_sequence, of which only some may be due. So the leases of a transaction need one row.
CREATE TABLE IF NOT EXISTS queue_timer (
  queue_id       BIGINT      NOT NULL,
  due_at         DATETIME(3) NOT NULL,
  first_sequence BIGINT      NOT NULL,
  last_sequence  BIGINT      NOT NULL,
  PRIMARY KEY (queue_id, due_at, first_sequence)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The deliveries of receives with a requestId, so that a retry gets the same ones. deliveries is a JSON list with
-- [sequence, fence] for each delivery.
CREATE TABLE IF NOT EXISTS queue_receipt (
  queue_id     BIGINT        NOT NULL,
  principal_id VARCHAR(36)   CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  request_id   VARCHAR(128)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  fingerprint  BINARY(32)    NOT NULL,
  deliveries   VARCHAR(8000) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  created_at   DATETIME(3)   NOT NULL,
  PRIMARY KEY (queue_id, principal_id, request_id),
  KEY queue_receipt_created_at (created_at)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- Background jobs that redrive dead letters.
-- last_parked: the place of a dead letter at which the job ends.
-- done_parked: the place up to which it has looked at dead letters.
-- next_at: the earliest time of the next batch, so that all nodes together keep the rate.
-- refused_at: the time since which all batches were refused. The pause between such batches grows.
CREATE TABLE IF NOT EXISTS queue_redrive (
  id                BIGINT       NOT NULL AUTO_INCREMENT,
  redrive_id        VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  queue_id          BIGINT       NOT NULL,
  principal_id      VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  reason            VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  ordering_key      VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  first_seen_from   DATETIME(3)  NULL,
  first_seen_before DATETIME(3)  NULL,
  max_messages      BIGINT       NOT NULL,
  rate_per_second   INT          NULL,
  last_parked       BIGINT       NOT NULL,
  done_parked       BIGINT       NOT NULL,
  redriven          BIGINT       NOT NULL,
  skipped           BIGINT       NOT NULL,
  created_at        DATETIME(3)  NOT NULL,
  next_at           DATETIME(3)  NULL,
  finished_at       DATETIME(3)  NULL,
  refused_at        DATETIME(3)  NULL,
  PRIMARY KEY (id),
  UNIQUE KEY queue_redrive_id (redrive_id),
  KEY queue_redrive_queue (queue_id),
  KEY queue_redrive_next (next_at),
  KEY queue_redrive_finished (finished_at),
  CONSTRAINT queue_redrive_queue FOREIGN KEY (queue_id) REFERENCES queue (id) ON DELETE CASCADE,
  CONSTRAINT queue_redrive_bounds CHECK (
    max_messages >= 1 AND rate_per_second >= 1 AND done_parked >= 0 AND last_parked >= 0
    AND redriven BETWEEN 0 AND max_messages AND skipped >= 0),
  CONSTRAINT queue_redrive_end CHECK ((next_at IS NULL) = (finished_at IS NOT NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
