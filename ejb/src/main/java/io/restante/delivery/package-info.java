/**
 * Passes stored messages on without a consumer's request: pushes, webhooks, forwards, routes of
 * dead letters and delayed events. Uses mailboxes, queues and topics.
 */
package io.restante.delivery;
