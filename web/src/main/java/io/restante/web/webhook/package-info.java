/**
 * Notifications of new mail: the webhook of a mailbox, and its event stream. Uses the error,
 * idempotency, request and stream packages.
 */
package io.restante.web.webhook;
