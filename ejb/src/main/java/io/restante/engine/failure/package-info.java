/**
 * The free texts that consumers give to dead letters of queues and groups. They are stored
 * encrypted, under the lock of the queue or group.
 */
package io.restante.engine.failure;
