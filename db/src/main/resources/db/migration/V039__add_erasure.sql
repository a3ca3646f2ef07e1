-- Marks the principals that are being erased, and lets an erasure find their stored answers.

ALTER TABLE principal ADD COLUMN IF NOT EXISTS erasing_since DATETIME(3) NULL;

-- Together with the new column, the index would rebuild the table.
ALTER TABLE principal ADD KEY IF NOT EXISTS principal_erasing (erasing_since);

-- owners: a hash of 8 bytes for each principal or mailbox whose erasure deletes the answer. NULL if an earlier build has
-- stored it. The column has no index, because each write with an Idempotency-Key would pay for it.
ALTER TABLE idempotency_record ADD COLUMN IF NOT EXISTS owners VARBINARY(1024) NULL;
