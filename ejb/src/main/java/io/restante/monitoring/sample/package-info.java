/**
 * Samples: the history of the counters of resources, for charts. Each kind of resource contributes
 * a {@link io.restante.monitoring.sample.SampledKind}. ADR 44 has the reasons for the design.
 */
package io.restante.monitoring.sample;
