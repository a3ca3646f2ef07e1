-- waiting_for: the error code with which the last batch of the job was refused. It counts only with refused_at.
ALTER TABLE queue_redrive ADD COLUMN IF NOT EXISTS waiting_for VARCHAR(32)
  CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;
