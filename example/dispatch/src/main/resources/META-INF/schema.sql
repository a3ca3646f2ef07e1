CREATE TABLE IF NOT EXISTS job (
  id BIGINT PRIMARY KEY,
  driver VARCHAR(255) NOT NULL,
  address VARCHAR(255) NOT NULL,
  cancelled BOOLEAN NOT NULL,
  revision INTEGER NOT NULL,
  envelopeId VARCHAR(255) NOT NULL UNIQUE,
  outcome VARCHAR(255) NOT NULL,
  receipt VARCHAR(4096) NOT NULL
);

-- The one table that Restante needs in the database of an application.
CREATE TABLE IF NOT EXISTS restante_decision (
  id VARCHAR(36) NOT NULL PRIMARY KEY,
  installation VARCHAR(36) NOT NULL,
  outcome VARCHAR(9) NOT NULL,
  probes INTEGER NOT NULL
);
