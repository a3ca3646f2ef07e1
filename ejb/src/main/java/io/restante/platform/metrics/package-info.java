/** Platform layer. The metrics of this node. */
package io.restante.platform.metrics;
