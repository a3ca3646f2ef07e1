-- True if a request has switched wakeWhenNearlyFull off. So it is on for all webhooks that were stored before.
-- Only nodes of release 7 read wake_when_nearly_full.

ALTER TABLE mailbox_webhook ADD COLUMN IF NOT EXISTS silent_when_nearly_full BOOLEAN NOT NULL DEFAULT FALSE;

ALTER TABLE domain_webhook ADD COLUMN IF NOT EXISTS silent_when_nearly_full BOOLEAN NOT NULL DEFAULT FALSE;
