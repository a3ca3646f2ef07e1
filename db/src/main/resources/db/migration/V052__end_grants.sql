-- grants_ended: whether the grants of the enrolment were removed, because the mailbox of the device was deleted.
ALTER TABLE device ADD COLUMN IF NOT EXISTS grants_ended BOOLEAN NOT NULL DEFAULT FALSE;

-- A deletion finds the grants that name its domain or its mailbox.
ALTER TABLE access_grant ADD KEY IF NOT EXISTS access_grant_resource (domain, resource);
