/** The routes of webhooks. Uses the error, idempotency and request packages. */
package io.restante.web.webhook;
