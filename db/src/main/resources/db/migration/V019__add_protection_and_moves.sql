-- Protected fields and headers, and redrive jobs that move dead letters to another queue.
-- Builds with this migration also read grants of queue:read, protected:read and protected:write.

-- protection: the protected fields and headers, as JSON. NULL if there are none.
ALTER TABLE queue ADD COLUMN IF NOT EXISTS protection TEXT NULL;
ALTER TABLE topic ADD COLUMN IF NOT EXISTS protection TEXT NULL;
ALTER TABLE collection ADD COLUMN IF NOT EXISTS protection TEXT NULL;

-- to_queue: the name of the queue to which the job moves dead letters. NULL if they return to their own queue.
-- include_pending: whether the job also takes the messages that wait for room among the dead letters.
-- done_pending: the job has searched these messages up to this sequence.
ALTER TABLE queue_redrive
  ADD COLUMN IF NOT EXISTS to_queue VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  ADD COLUMN IF NOT EXISTS include_pending BOOLEAN NOT NULL DEFAULT FALSE,
  ADD COLUMN IF NOT EXISTS done_pending BIGINT NOT NULL DEFAULT 0;
