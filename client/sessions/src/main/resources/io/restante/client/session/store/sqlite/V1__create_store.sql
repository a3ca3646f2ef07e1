-- Each column "content" is encrypted, with the column "name" as associated data. Its bytes 2 to 5 are the number of
-- the key. Times are milliseconds since 1970.

CREATE TABLE store_state (
  id INTEGER PRIMARY KEY CHECK (id = 1),
  mailbox TEXT,
  position INTEGER NOT NULL,
  last_sequence INTEGER NOT NULL,
  phase TEXT NOT NULL CHECK (phase IN ('STABLE', 'PREPARING', 'MIGRATING', 'RETIRING')),
  current_key INTEGER NOT NULL,
  key_check BLOB
) STRICT;

INSERT INTO store_state VALUES (1, NULL, 0, 0, 'PREPARING', 0, NULL);

CREATE TABLE session (
  peer TEXT PRIMARY KEY,
  is_reset INTEGER NOT NULL CHECK (is_reset IN (0, 1)),
  content BLOB NOT NULL,
  name TEXT AS ('session/' || peer)
) STRICT;

CREATE INDEX session_key ON session (substr(content, 2, 4));

CREATE TABLE sent_message (
  sequence INTEGER PRIMARY KEY,
  peer TEXT NOT NULL,
  id TEXT NOT NULL UNIQUE,
  stored_at INTEGER NOT NULL,
  content BLOB NOT NULL,
  name TEXT AS ('sent_message/' || sequence || '/' || peer || '/' || id)
) STRICT;

CREATE INDEX sent_message_peer ON sent_message (peer, sequence);

CREATE INDEX sent_message_key ON sent_message (substr(content, 2, 4));

CREATE TABLE sent_envelope (
  message_id TEXT PRIMARY KEY,
  sequence INTEGER NOT NULL REFERENCES sent_message ON DELETE CASCADE
) STRICT;

CREATE INDEX sent_envelope_message ON sent_envelope (sequence);

CREATE TABLE received_message (
  sequence INTEGER PRIMARY KEY,
  peer TEXT NOT NULL,
  id TEXT NOT NULL,
  stored_at INTEGER NOT NULL,
  deliveries_due INTEGER NOT NULL DEFAULT 1 CHECK (deliveries_due >= 0),
  content BLOB NOT NULL,
  name TEXT AS ('received_message/' || sequence || '/' || peer || '/' || id),
  UNIQUE (peer, id)
) STRICT;

CREATE INDEX received_message_peer ON received_message (peer, sequence);

CREATE INDEX received_message_due ON received_message (peer, sequence) WHERE deliveries_due > 0;

CREATE INDEX received_message_key ON received_message (substr(content, 2, 4));

-- An envelope without a pending message is due for its acknowledgement. Identities are not unique, because a sender
-- can use one again after its envelope has expired.
CREATE TABLE received_envelope (
  sender TEXT NOT NULL,
  message_id TEXT NOT NULL,
  sequence INTEGER REFERENCES received_message ON DELETE SET NULL
) STRICT;

CREATE INDEX received_envelope_message ON received_envelope (sequence);

CREATE INDEX received_envelope_identity ON received_envelope (sender, message_id, sequence);

CREATE TABLE finalized_message (
  peer TEXT NOT NULL,
  id TEXT NOT NULL,
  finalization INTEGER NOT NULL CHECK (finalization IN (0, 1)),
  reason INTEGER,
  finalized_at INTEGER NOT NULL,
  last_envelope TEXT NOT NULL,
  content BLOB NOT NULL,
  name TEXT AS ('finalized_message/' || peer || '/' || id),
  PRIMARY KEY (peer, id),
  CHECK ((finalization = 0 AND reason IS NULL) OR (finalization = 1 AND reason IS NOT NULL AND reason BETWEEN 1 AND 5))
) STRICT;

CREATE INDEX finalized_message_time ON finalized_message (finalized_at);

CREATE INDEX finalized_message_key ON finalized_message (substr(content, 2, 4));

INSERT INTO restante_schema (version) VALUES (1);
