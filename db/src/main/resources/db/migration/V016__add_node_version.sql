-- The builds that the nodes run.

-- version: the version of Restante.
-- schema_version: the last migration that the build has.
-- version_instance: the instance that wrote both. If it differs from instance, a build without this migration has taken
-- over the row, and both values are unknown.
ALTER TABLE node
  ADD COLUMN IF NOT EXISTS version VARCHAR(64) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  ADD COLUMN IF NOT EXISTS schema_version INT NULL,
  ADD COLUMN IF NOT EXISTS version_instance VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;
