/**
 * Tells receivers that a mailbox may have new mail, without its content: by webhooks to hosts that
 * the administrator allows, and by event streams.
 */
package io.restante.delivery.webhook;
