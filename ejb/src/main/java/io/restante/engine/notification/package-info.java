/**
 * Notifies consumers that wait for a mailbox or a queue, after a commit on this node or on another.
 */
package io.restante.engine.notification;
