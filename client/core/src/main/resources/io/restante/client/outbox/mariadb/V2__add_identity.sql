-- The first outbox that starts inserts the row. It tells these tables from those of other databases.
CREATE TABLE IF NOT EXISTS restante_identity (
  id   INTEGER PRIMARY KEY CHECK (id = 1),
  uuid VARCHAR(36) NOT NULL
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- The applications that use these tables, each with a hash of the token of its last start.
CREATE TABLE IF NOT EXISTS restante_application (
  name       VARCHAR(300) PRIMARY KEY,
  token_hash VARCHAR(64)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS restante_schema_addition (version INTEGER PRIMARY KEY);
INSERT IGNORE INTO restante_schema_addition (version) VALUES (2);
