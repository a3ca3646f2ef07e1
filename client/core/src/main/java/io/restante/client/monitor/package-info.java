/** The events of a client, for metrics and logs. */
package io.restante.client.monitor;
