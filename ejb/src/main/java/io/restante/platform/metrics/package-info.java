/** Registers the metrics of this node with the server, and writes them for Prometheus. */
package io.restante.platform.metrics;
