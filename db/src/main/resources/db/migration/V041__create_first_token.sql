-- The hash of each token that restante.admin.token has had.
-- A row outlives the erasure of its principal, so that no later start makes the token an administrator again.
CREATE TABLE IF NOT EXISTS first_token (
  token_hash BINARY(32) NOT NULL,
  PRIMARY KEY (token_hash)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
