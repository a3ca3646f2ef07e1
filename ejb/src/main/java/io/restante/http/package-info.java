/** The HTTP client with which Restante calls webhooks and peers. It uses no other package. */
package io.restante.http;
