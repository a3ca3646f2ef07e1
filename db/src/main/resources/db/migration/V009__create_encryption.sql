-- The encryption keys that rows may still use.

-- Before a node encrypts rows of a table, it stores its key here. It confirms the key every minute. So keys in use are
-- known without a search of the tables.
-- The other columns belong to a pass over the table, which encrypts rows of an earlier key with the current key:
-- in_pass: whether a pass is running.
-- after_id, after_key: the last row that the pass has read.
-- found: the number of rows with this key in the current pass.
-- encrypted_again: the number of rows that all passes have encrypted with a newer key.
-- If a pass finds no row with the key, and no node still confirms the key, this row is deleted.
CREATE TABLE IF NOT EXISTS encryption_key_use (
  id              BIGINT       NOT NULL AUTO_INCREMENT,
  table_name      VARCHAR(64)  CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  key_id          INT UNSIGNED NOT NULL,
  confirmed_at    DATETIME(3)  NOT NULL,
  pass_began_at   DATETIME(3)  NULL,
  in_pass         BOOLEAN      NOT NULL DEFAULT FALSE,
  after_id        BIGINT       NOT NULL DEFAULT 0,
  after_key       VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL DEFAULT '0',
  found           BIGINT       NOT NULL DEFAULT 0,
  encrypted_again BIGINT       NOT NULL DEFAULT 0,
  PRIMARY KEY (id),
  UNIQUE KEY encryption_key_use_key (key_id, table_name)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
