-- The commits of RestanteDS that decide for XA resources, and the nodes that may recover them.

-- WildFly's transaction manager names the first three columns. It inserts a row in the transaction, and deletes it
-- when the XA resources have committed. A row with only xid and probes records a transaction that has not committed.
CREATE TABLE IF NOT EXISTS xa_commit (
  xid                  VARBINARY(255) NOT NULL,
  transactionManagerID VARCHAR(64)    NULL,
  actionuid            VARBINARY(64)  NULL,
  probes               INT            NOT NULL DEFAULT 0,
  PRIMARY KEY (xid)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- node_identifier: that of the node's transaction manager. Earlier builds do not report it.
ALTER TABLE node ADD COLUMN IF NOT EXISTS node_identifier VARCHAR(64) NULL;
