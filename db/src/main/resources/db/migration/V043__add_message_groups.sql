-- has_message_groups: whether the ordering keys of the queue are optional, and a delayed message joins its key when due.
-- Until then, the key_place of such a message is 0.
ALTER TABLE queue ADD COLUMN IF NOT EXISTS has_message_groups BOOLEAN NOT NULL DEFAULT FALSE;
