/** Routes for mailboxes and envelopes. Uses the error, idempotency, request and stream packages. */
package io.restante.web.mailbox;
