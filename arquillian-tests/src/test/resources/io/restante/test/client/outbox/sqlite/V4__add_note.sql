-- The script of a later client, for UpgradeContract.
CREATE TABLE IF NOT EXISTS restante_note (id INTEGER PRIMARY KEY);
INSERT INTO restante_note (id) VALUES (1);

CREATE TABLE IF NOT EXISTS restante_schema_addition (version INTEGER PRIMARY KEY);
INSERT INTO restante_schema_addition (version) VALUES (4) ON CONFLICT DO NOTHING;
