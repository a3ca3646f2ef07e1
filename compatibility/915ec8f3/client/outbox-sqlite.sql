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
INSERT INTO restante_outbox VALUES(1,'fixture-domain/queues/plain','bytes','PENDING',NULL,0,0,NULL,NULL,0,127,'{"messageId":"bytes","payload":"AP8=","contentType":"image/png","headers":{},"priority":7,"fairnessKey":"acme","queue":"plain"}');
INSERT INTO restante_outbox VALUES(2,'fixture-domain/queues/plain','replaceable','PENDING',NULL,0,0,NULL,NULL,0,68,'{"messageId":"replaceable","payload":1,"headers":{},"queue":"plain"}');
INSERT INTO restante_outbox VALUES(3,'fixture-domain/topics/events','text','PENDING',NULL,0,0,NULL,NULL,0,124,'{"eventId":"text","type":"placed","payload":"ü","contentType":"text/plain","headers":{},"schemaVersion":1,"topic":"events"}');
INSERT INTO restante_outbox VALUES(4,'fixture-domain/mailboxes/bob','quiet','PENDING',NULL,0,0,NULL,NULL,0,71,'{"messageId":"quiet","body":"AQ==","protocolVersion":1,"mailbox":"bob"}');
CREATE TABLE restante_sender (
  id          INTEGER PRIMARY KEY CHECK (id = 1),
  holder      VARCHAR(36),
  fence       BIGINT NOT NULL DEFAULT 0,
  lease_until BIGINT NOT NULL DEFAULT 0
);
INSERT INTO restante_sender VALUES(1,'8cf6300d-da54-41f2-9e43-8dccc6df1c76',1,0);
CREATE TABLE restante_once (
  scope      VARCHAR(300) NOT NULL,
  id         VARCHAR(300) NOT NULL,
  created_at BIGINT NOT NULL,
  PRIMARY KEY (scope, id)
);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('restante_outbox',4);
CREATE INDEX restante_outbox_order ON restante_outbox (state, target, id);
CREATE INDEX restante_outbox_ack ON restante_outbox (acknowledge_to, item_id)
  WHERE acknowledge_to IS NOT NULL;
CREATE INDEX restante_once_age ON restante_once (created_at);
COMMIT;
