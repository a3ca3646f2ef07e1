-- max_moves: a copy leaves the queue by a route if it has had fewer moves. NULL if no copy does.
ALTER TABLE queue ADD COLUMN IF NOT EXISTS max_moves INT NULL;

-- deferred_key: becomes the replace_key when a scheduled last value is due. Until then, replace_key is NULL, so an
-- earlier build sees a message without a key.
ALTER TABLE queue_message
  ADD COLUMN IF NOT EXISTS deferred_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;

-- to_source: whether the job returns copies to their sources. Its done_parked is then a sequence.
ALTER TABLE queue_redrive ADD COLUMN IF NOT EXISTS to_source BOOLEAN NOT NULL DEFAULT FALSE;
