/** Registers the metrics of this node with the server. */
package io.restante.platform.metrics;
