CREATE TABLE restante_decision (
  id VARCHAR2(36) NOT NULL PRIMARY KEY,
  installation VARCHAR2(36) NOT NULL,
  outcome VARCHAR2(9) NOT NULL,
  probes INTEGER NOT NULL
);
