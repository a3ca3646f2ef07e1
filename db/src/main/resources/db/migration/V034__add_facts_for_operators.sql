-- What operators see: the last failed call of a push, the changes of an action, and the consumers of a node.

ALTER TABLE push
  ADD COLUMN IF NOT EXISTS failed_at DATETIME(3) NULL,
  ADD COLUMN IF NOT EXISTS failed_with VARCHAR(64) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;

-- One change in each line.
ALTER TABLE audit_record
  ADD COLUMN IF NOT EXISTS changes MEDIUMTEXT NULL;

-- JSON that the node replaces every ten seconds.
ALTER TABLE node
  ADD COLUMN IF NOT EXISTS consumers MEDIUMTEXT NULL;
