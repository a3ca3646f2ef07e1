/**
 * Implements last-value queues: finds the waiting messages that a message with a replace key
 * replaces (ADR 65).
 */
package io.restante.queue.replace;
