/**
 * Calls over HTTP, with one deadline, retries and idempotency keys. The package knows no routes.
 */
package io.restante.client.http;
