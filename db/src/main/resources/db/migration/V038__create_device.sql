-- Links the name of a device to the principal and the mailbox that its enrolment has created.
-- mailbox_id has no foreign key. The principal's grant matches the name, so the row must outlive a deleted mailbox.
CREATE TABLE IF NOT EXISTS device (
  domain_id  BIGINT       NOT NULL,
  name       VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  principal  BIGINT       NOT NULL,
  mailbox_id BIGINT       NOT NULL,
  PRIMARY KEY (domain_id, name),
  UNIQUE KEY device_principal (principal),
  UNIQUE KEY device_mailbox (mailbox_id),
  CONSTRAINT device_principal FOREIGN KEY (principal) REFERENCES principal (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- Finds the administrators among the grants of all devices.
ALTER TABLE access_grant ADD KEY IF NOT EXISTS access_grant_capability (capability, domain);

-- Lists applications and operators without reading all devices.
ALTER TABLE principal ADD KEY IF NOT EXISTS principal_kind_name (kind, name);
