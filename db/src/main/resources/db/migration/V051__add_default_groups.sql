-- has_default_groups: whether has_message_groups is the default of JMS, which no request has confirmed or changed.
ALTER TABLE queue ADD COLUMN IF NOT EXISTS has_default_groups BOOLEAN NOT NULL DEFAULT FALSE;
