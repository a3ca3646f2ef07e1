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
INSERT INTO restante_outbox VALUES(2,'fixture-domain/mailboxes/bob','sent','SENT',NULL,0,0,'fixture-domain/mailboxes/own','39275c5e0fbf4eccc1bc5bd63863942b',0,92,'{"messageId":"sent","body":"AQ==","protocolVersion":1,"acknowledgeTo":"own","mailbox":"bob"}');
INSERT INTO restante_outbox VALUES(3,'fixture-domain/queues/ordered','first','PENDING','UNAUTHENTICATED',1,1799577647625,NULL,NULL,0,191,'{"messageId":"first","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{"region":"eu"},"orderingKey":"k","notBefore":"2020-01-01T00:00:00Z","expiresAt":"2999-01-01T00:00:00Z","queue":"ordered"}');
INSERT INTO restante_outbox VALUES(4,'fixture-domain/queues/ordered','second','PENDING',NULL,0,0,NULL,NULL,0,109,'{"messageId":"second","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{},"orderingKey":"k","queue":"ordered"}');
INSERT INTO restante_outbox VALUES(5,'fixture-domain/topics/events','event','PENDING','UNAUTHENTICATED',1,1799577647629,NULL,NULL,0,256,'{"eventId":"event","type":"placed","key":"k","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{"region":"eu"},"schemaVersion":2,"occurredAt":"2020-01-01T00:00:00Z","correlationId":"correlation","causationId":"cause","expectedKeyPosition":0,"topic":"events"}');
INSERT INTO restante_outbox VALUES(6,'fixture-domain/mailboxes/bob','pending','PENDING','UNAUTHENTICATED',1,1799577647624,NULL,NULL,0,117,'{"messageId":"pending","body":"AP8=","protocolVersion":1,"contentType":"image/png","ttlSeconds":3600,"mailbox":"bob"}');
INSERT INTO restante_outbox VALUES(7,'fixture-domain/mailboxes/carol','job','PENDING','UNAUTHENTICATED',1,1799577647627,NULL,NULL,0,111,'{"messageId":"job","body":"Ag==","protocolVersion":1,"reportTo":"reports","replaceKey":"key","mailbox":"carol"}');
CREATE TABLE restante_sender (
  id          INTEGER PRIMARY KEY CHECK (id = 1),
  holder      VARCHAR(36),
  fence       BIGINT NOT NULL DEFAULT 0,
  lease_until BIGINT NOT NULL DEFAULT 0
);
INSERT INTO restante_sender VALUES(1,'00e66a70-882b-49a5-a309-e207649104a9',1,1799577647613);
CREATE TABLE restante_once (
  scope      VARCHAR(300) NOT NULL,
  id         VARCHAR(300) NOT NULL,
  created_at BIGINT NOT NULL,
  PRIMARY KEY (scope, id)
);
INSERT INTO restante_once VALUES('ship','order-17',1799577647456);
CREATE TABLE restante_identity (
  id   INTEGER PRIMARY KEY CHECK (id = 1),
  uuid VARCHAR(36) NOT NULL
);
INSERT INTO restante_identity VALUES(1,'9217fb86-c133-4db5-866a-08ca2cddb9cf');
CREATE TABLE restante_application (
  name       VARCHAR(300) PRIMARY KEY,
  token_hash VARCHAR(64)
);
INSERT INTO restante_application VALUES('io.restante.test.client.outbox','d8a3d7480281a01119f9f779f33f3390e2e69d374f7659346379ecd79494c05a');
CREATE TABLE restante_schema_addition (version INTEGER PRIMARY KEY);
INSERT INTO restante_schema_addition VALUES(2);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('restante_outbox',7);
CREATE INDEX restante_outbox_order ON restante_outbox (state, target, id);
CREATE INDEX restante_outbox_ack ON restante_outbox (acknowledge_to, item_id)
  WHERE acknowledge_to IS NOT NULL;
CREATE INDEX restante_once_age ON restante_once (created_at);
COMMIT;
