/**
 * Tells receivers that a mailbox may have new mail, without its content: by webhooks to hosts that
 * the administrator allows.
 */
package io.restante.delivery.webhook;
