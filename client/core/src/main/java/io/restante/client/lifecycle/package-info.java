/** The background work that a client has started, and closes with itself. */
package io.restante.client.lifecycle;
