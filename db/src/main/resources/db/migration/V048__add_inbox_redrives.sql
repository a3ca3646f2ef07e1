-- The redrives of dead letters that have reopened a record of the inbox, so that each does so only once.

-- redrives: NULL, or the digests of the last redrives, each with 16 hexadecimal digits and a space.
ALTER TABLE inbox ADD COLUMN IF NOT EXISTS redrives VARCHAR(544) CHARACTER SET ascii COLLATE ascii_nopad_bin NULL;
