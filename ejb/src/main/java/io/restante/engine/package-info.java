/**
 * Runs the writes of all kinds of resources: commands, group commit, idempotency, the outbox,
 * encrypted bodies and the notification of consumers. Mailboxes, queues and topics implement its
 * interfaces. Begin to read at {@link io.restante.engine.command.CommandBus}.
 */
package io.restante.engine;
