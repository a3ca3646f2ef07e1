CREATE TABLE restante_decision (
  id NVARCHAR(36) NOT NULL PRIMARY KEY,
  installation NVARCHAR(36) NOT NULL,
  outcome NVARCHAR(9) NOT NULL,
  probes INTEGER NOT NULL
);
