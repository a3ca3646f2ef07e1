/**
 * The overview of a domain: its totals, and the resources that need attention. Each kind of
 * resource contributes an {@link io.restante.monitoring.overview.OverviewPart}.
 */
package io.restante.monitoring.overview;
