-- The processes that hold leases for applications on their server.

-- A message or an event that is leased for such an application has the id of a row as its holder, in place of the id of
-- the principal. So the next start of the server finds the leases of the dead process, and ends them.
-- server: a hash of the node's name, its host and its data directory.
-- queue_id, group_id: the source, one of the two. It may be deleted.
CREATE TABLE IF NOT EXISTS lease_holder (
  id            UUID         NOT NULL,
  principal_id  UUID         NOT NULL,
  server        BINARY(32)   NOT NULL,
  node_name     VARCHAR(128) NOT NULL,
  node_instance VARCHAR(36)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  queue_id      BIGINT       NULL,
  group_id      BIGINT       NULL,
  PRIMARY KEY (id),
  KEY lease_holder_server (server)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
