-- Times are milliseconds since 1970, by the clock of the database.
CREATE TABLE IF NOT EXISTS restante_outbox (
  id             BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  target         VARCHAR(300) NOT NULL,
  item_id        VARCHAR(128) NOT NULL,
  state          VARCHAR(8) NOT NULL DEFAULT 'PENDING' CHECK (state IN ('PENDING', 'SENT', 'REJECTED')),
  code           VARCHAR(128),
  attempts       INTEGER NOT NULL DEFAULT 0,
  next_attempt   BIGINT NOT NULL DEFAULT 0,
  acknowledge_to VARCHAR(300),
  acknowledger   VARCHAR(300),
  early_acks     INTEGER NOT NULL DEFAULT 0,
  bytes          INTEGER NOT NULL,
  item           TEXT NOT NULL
);
CREATE INDEX IF NOT EXISTS restante_outbox_order ON restante_outbox (state, target, id);
CREATE INDEX IF NOT EXISTS restante_outbox_ack ON restante_outbox (acknowledge_to, item_id)
  WHERE acknowledge_to IS NOT NULL;

CREATE TABLE IF NOT EXISTS restante_sender (
  id          INTEGER PRIMARY KEY CHECK (id = 1),
  holder      VARCHAR(36),
  fence       BIGINT NOT NULL DEFAULT 0,
  lease_until BIGINT NOT NULL DEFAULT 0
);
INSERT INTO restante_sender (id) VALUES (1) ON CONFLICT DO NOTHING;

CREATE TABLE IF NOT EXISTS restante_once (
  scope      VARCHAR(300) NOT NULL,
  id         VARCHAR(300) NOT NULL,
  created_at BIGINT NOT NULL,
  PRIMARY KEY (scope, id)
);
CREATE INDEX IF NOT EXISTS restante_once_age ON restante_once (created_at);

CREATE TABLE IF NOT EXISTS restante_schema (version INTEGER PRIMARY KEY);
INSERT INTO restante_schema (version) VALUES (1) ON CONFLICT DO NOTHING;
