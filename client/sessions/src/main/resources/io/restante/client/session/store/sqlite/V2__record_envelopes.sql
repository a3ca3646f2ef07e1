-- The outcome of each envelope that the client has read, except acknowledgement envelopes. "digest" is the SHA-256 of
-- the ciphertext, or null if an earlier client has read it. "is_due" asks for a silent acknowledgement.
CREATE TABLE envelope_outcome (
  sender TEXT NOT NULL,
  message_id TEXT NOT NULL,
  digest BLOB,
  sequence INTEGER NOT NULL,
  accepted_at INTEGER NOT NULL,
  outcome TEXT NOT NULL CHECK (outcome IN ('KEPT', 'SUPERSEDED', 'FINALIZED')),
  is_due INTEGER NOT NULL DEFAULT 0 CHECK (is_due IN (0, 1)),
  changed_at INTEGER NOT NULL,
  PRIMARY KEY (sender, message_id)
) STRICT;

CREATE INDEX envelope_outcome_due ON envelope_outcome (sequence) WHERE is_due = 1;

CREATE INDEX envelope_outcome_time ON envelope_outcome (changed_at);

-- An earlier client moves only "position". So a difference shows that it has read envelopes without recording them.
ALTER TABLE store_state ADD COLUMN recorded_position INTEGER NOT NULL DEFAULT 0;

-- The last sequence and time of the envelopes that may have been read although they have no outcome.
ALTER TABLE store_state ADD COLUMN unrecorded_sequence INTEGER NOT NULL DEFAULT 0;

ALTER TABLE store_state ADD COLUMN unrecorded_accepted_at INTEGER NOT NULL DEFAULT 0;

CREATE TABLE IF NOT EXISTS restante_schema_addition (version INTEGER PRIMARY KEY);

INSERT INTO restante_schema_addition (version) VALUES (2);
