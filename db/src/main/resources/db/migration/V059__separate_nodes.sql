-- Keeps the XA recoveries of the nodes apart, and lets the nodes compare their database servers.

-- The XA recovery of a node locks the rows that it reads. With this index, it reads no row of another node. The index
-- covers the query, so that MariaDB also chooses it if most rows are those of one node.
ALTER TABLE xa_commit ADD KEY IF NOT EXISTS xa_commit_node (transactionManagerID, actionuid);

-- db_server: the database server that has committed the node's last report. Earlier builds leave it unchanged.
-- db_server_at: the time of this report, by the clock of that server.
ALTER TABLE node
  ADD COLUMN IF NOT EXISTS db_server VARCHAR(300) NULL,
  ADD COLUMN IF NOT EXISTS db_server_at DATETIME(3) NULL;
