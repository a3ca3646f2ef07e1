-- The installation: whether it dispatches, and the beat by which nodes notice a restore.

-- One row, which the first node inserts. Transactions lock it after all resources.
-- slot: always 1, so that there is no second row.
-- id: random. A backup has the id of its installation.
-- beat: rises with each report of a node. A node keeps its last beat in a file. If the database has a lower one, it has
-- lost commits.
-- dispatch, dispatch_since: the dispatch state, and the time of its last change.
CREATE TABLE IF NOT EXISTS installation (
  slot           TINYINT     NOT NULL,
  id             VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  beat           BIGINT      NOT NULL,
  dispatch       VARCHAR(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  dispatch_since DATETIME(3) NOT NULL,
  PRIMARY KEY (slot),
  CONSTRAINT installation_slot CHECK (slot = 1),
  CONSTRAINT installation_beat CHECK (beat >= 0),
  CONSTRAINT installation_dispatch CHECK (dispatch IN ('RUNNING', 'RESTORED', 'PAUSED'))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
