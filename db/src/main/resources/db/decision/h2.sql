CREATE TABLE restante_decision (
  id VARCHAR(36) NOT NULL PRIMARY KEY,
  installation VARCHAR(36) NOT NULL,
  outcome VARCHAR(9) NOT NULL,
  probes INTEGER NOT NULL
);
