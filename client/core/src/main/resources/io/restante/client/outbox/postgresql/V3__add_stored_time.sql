-- When an envelope with a time to live was stored: by the clock of the database, and in SQLite also by the uptime.
ALTER TABLE restante_outbox ADD COLUMN IF NOT EXISTS stored_at BIGINT;
ALTER TABLE restante_outbox ADD COLUMN IF NOT EXISTS stored_uptime BIGINT;

INSERT INTO restante_schema_addition (version) VALUES (3) ON CONFLICT DO NOTHING;
