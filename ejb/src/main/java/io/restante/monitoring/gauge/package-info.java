/**
 * The gauges of resources for Prometheus. Each kind of resource describes its values as a {@link
 * io.restante.monitoring.gauge.GaugedKind}, and each node reads them from the counters in the
 * database. Uses only {@code platform}.
 */
package io.restante.monitoring.gauge;
