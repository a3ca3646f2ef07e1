-- The messages of the exceptions in the inbox, encrypted, because they can quote a payload.

-- inbox.last_error keeps only the classes. detail is the whole text of the same failure.
-- id: for the rotation of keys.
-- source: the queue or topic from which an MDB has received the message, or NULL if it is unknown.
CREATE TABLE IF NOT EXISTS inbox_failure (
  id             BIGINT          NOT NULL AUTO_INCREMENT,
  domain         VARCHAR(128)    CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  scope          VARCHAR(128)    NOT NULL,
  message_id     VARCHAR(200)    NOT NULL,
  source         VARCHAR(512)    CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  encryption_key INT UNSIGNED    NOT NULL,
  detail         VARBINARY(4096) NOT NULL,
  PRIMARY KEY (id),
  UNIQUE KEY inbox_failure_message (domain, scope, message_id),
  CONSTRAINT inbox_failure_message FOREIGN KEY (domain, scope, message_id)
    REFERENCES inbox (domain, scope, message_id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- Earlier builds have stored the whole text in last_error. A task encrypts these rows in the order of their keys.
-- The only row has the last key that is done. The task deletes it at the end.
CREATE TABLE IF NOT EXISTS inbox_conversion (
  slot       INT          NOT NULL,
  domain     VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  scope      VARCHAR(128) NOT NULL,
  message_id VARCHAR(200) NOT NULL,
  PRIMARY KEY (slot)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

INSERT IGNORE INTO inbox_conversion (slot, domain, scope, message_id) VALUES (1, '', '', '');
