-- skipped_for: why a redrive job has skipped messages, such as CONFLICT=2,EXPIRED=1. NULL if it has skipped none.
ALTER TABLE queue_redrive ADD COLUMN IF NOT EXISTS skipped_for VARCHAR(1024) CHARACTER SET ascii COLLATE ascii_nopad_bin
  NULL;
