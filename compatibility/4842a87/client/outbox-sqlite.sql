PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE restante_schema (version INTEGER PRIMARY KEY);
INSERT INTO restante_schema VALUES(1);
CREATE TABLE restante_outbox (
  id             INTEGER PRIMARY KEY AUTOINCREMENT,
  target         VARCHAR(300) NOT NULL,
  item_id        VARCHAR(128) NOT NULL,
  state          VARCHAR(8) NOT NULL DEFAULT 'PENDING' CHECK (state IN ('PENDING', 'SENT', 'REJECTED')),
  code           VARCHAR(128),
  attempts       INTEGER NOT NULL DEFAULT 0,
  next_attempt   BIGINT NOT NULL DEFAULT 0,
  acknowledge_to VARCHAR(300),
  acknowledger   VARCHAR(300),
  early_acks     INTEGER NOT NULL DEFAULT 0,
  bytes          INTEGER NOT NULL,
  item           TEXT NOT NULL
);
INSERT INTO restante_outbox VALUES(1,'fixture-domain/queues/plain','rejected','REJECTED','NOT_FOUND',1,0,NULL,NULL,0,91,'{"messageId":"rejected","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{},"queue":"plain"}');
INSERT INTO restante_outbox VALUES(2,'fixture-domain/mailboxes/bob','sent','SENT',NULL,0,0,'fixture-domain/mailboxes/own','a307c39c58a0d0af86e7862ec8565a78',0,92,'{"messageId":"sent","body":"AQ==","protocolVersion":1,"acknowledgeTo":"own","mailbox":"bob"}');
INSERT INTO restante_outbox VALUES(3,'fixture-domain/queues/ordered','first','PENDING','UNAUTHENTICATED',1,1798248143523,NULL,NULL,0,191,'{"messageId":"first","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{"region":"eu"},"orderingKey":"k","notBefore":"2020-01-01T00:00:00Z","expiresAt":"2999-01-01T00:00:00Z","queue":"ordered"}');
INSERT INTO restante_outbox VALUES(4,'fixture-domain/queues/ordered','second','PENDING',NULL,0,0,NULL,NULL,0,109,'{"messageId":"second","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{},"orderingKey":"k","queue":"ordered"}');
INSERT INTO restante_outbox VALUES(5,'fixture-domain/topics/events','event','PENDING','UNAUTHENTICATED',1,1798248143521,NULL,NULL,0,256,'{"eventId":"event","type":"placed","key":"k","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{"region":"eu"},"schemaVersion":2,"occurredAt":"2020-01-01T00:00:00Z","correlationId":"correlation","causationId":"cause","expectedKeyPosition":0,"topic":"events"}');
INSERT INTO restante_outbox VALUES(6,'fixture-domain/mailboxes/bob','pending','PENDING','UNAUTHENTICATED',1,1798248143520,NULL,NULL,0,117,'{"messageId":"pending","body":"AP8=","protocolVersion":1,"contentType":"image/png","ttlSeconds":3600,"mailbox":"bob"}');
CREATE TABLE restante_sender (
  id          INTEGER PRIMARY KEY CHECK (id = 1),
  holder      VARCHAR(36),
  fence       BIGINT NOT NULL DEFAULT 0,
  lease_until BIGINT NOT NULL DEFAULT 0
);
INSERT INTO restante_sender VALUES(1,'f4fca443-6bd3-4070-854e-43a88a079a18',1,0);
CREATE TABLE restante_once (
  scope      VARCHAR(300) NOT NULL,
  id         VARCHAR(300) NOT NULL,
  created_at BIGINT NOT NULL,
  PRIMARY KEY (scope, id)
);
INSERT INTO restante_once VALUES('ship','order-17',1798248143362);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('restante_outbox',6);
CREATE INDEX restante_outbox_order ON restante_outbox (state, target, id);
CREATE INDEX restante_outbox_ack ON restante_outbox (acknowledge_to, item_id)
  WHERE acknowledge_to IS NOT NULL;
CREATE INDEX restante_once_age ON restante_once (created_at);
COMMIT;
