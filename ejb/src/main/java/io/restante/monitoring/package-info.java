/**
 * Shows operators the state of resources: gauges, samples for charts, the overview, and dead
 * letters by reason. Each kind of resource describes its tables by the interfaces of these
 * packages.
 */
package io.restante.monitoring;
