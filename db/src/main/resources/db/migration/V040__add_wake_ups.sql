-- Webhooks with a delay, envelopes that cause no call, and the webhook of a domain.

-- 0 if the webhook is called at once.
ALTER TABLE mailbox_webhook ADD COLUMN IF NOT EXISTS delay_seconds INT NOT NULL DEFAULT 0;

-- The envelopes up to this sequence were stored before a successful call of a webhook with a delay.
ALTER TABLE mailbox ADD COLUMN IF NOT EXISTS woken_sequence BIGINT NOT NULL DEFAULT 0;

-- False if the sender wants no call of a webhook.
ALTER TABLE envelope ADD COLUMN IF NOT EXISTS wake BOOLEAN NOT NULL DEFAULT TRUE;

ALTER TABLE quarantined_envelope ADD COLUMN IF NOT EXISTS wake BOOLEAN NOT NULL DEFAULT TRUE;

-- The webhook for the mailboxes of a domain that have none of their own. The columns are those of mailbox_webhook.
CREATE TABLE IF NOT EXISTS domain_webhook (
  domain_id      BIGINT          NOT NULL,
  principal      VARCHAR(36)     CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  target         VARBINARY(2560) NOT NULL,
  encryption_key INT UNSIGNED    NOT NULL,
  created_at     DATETIME(3)     NOT NULL,
  succeeded_at   DATETIME(3)     NULL,
  failed_at      DATETIME(3)     NULL,
  failing_since  DATETIME(3)     NULL,
  last_error     VARCHAR(64)     CHARACTER SET ascii COLLATE ascii_nopad_bin NULL,
  delay_seconds  INT             NOT NULL DEFAULT 0,
  PRIMARY KEY (domain_id),
  CONSTRAINT domain_webhook_domain FOREIGN KEY (domain_id) REFERENCES domain (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
