/** The requests of the Java client: its routes, retries and deadlines. */
package io.restante.test.client.request;
