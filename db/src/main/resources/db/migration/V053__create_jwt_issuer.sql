-- The identity provider to which the subjects of the principals belong.

-- The first accepted JWT inserts the only row. Afterwards, only an administrator changes it.
CREATE TABLE IF NOT EXISTS jwt_issuer (
  slot   INT  NOT NULL,
  issuer TEXT NOT NULL,
  PRIMARY KEY (slot)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
