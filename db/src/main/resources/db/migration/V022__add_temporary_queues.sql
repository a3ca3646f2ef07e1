-- Temporary queues of AMQP connections. Builds with this migration also read bodies that are stored as AMQP messages.

-- temporary_until: NULL for a usual queue. The node of the connection extends it, and any node deletes the queue after
-- this time.
ALTER TABLE queue ADD COLUMN IF NOT EXISTS temporary_until DATETIME(3) NULL;
ALTER TABLE queue ADD KEY IF NOT EXISTS queue_temporary (temporary_until);
