-- True if any envelope wakes that brings a mailbox, or the share of its sender, near a quota.

ALTER TABLE mailbox_webhook ADD COLUMN IF NOT EXISTS wake_when_nearly_full BOOLEAN NOT NULL DEFAULT FALSE;

ALTER TABLE domain_webhook ADD COLUMN IF NOT EXISTS wake_when_nearly_full BOOLEAN NOT NULL DEFAULT FALSE;
