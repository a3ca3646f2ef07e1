/**
 * Engine layer. The overview of a domain: its totals, and the resources that need attention. Each
 * kind of resource contributes an {@link io.restante.overview.OverviewPart}.
 */
package io.restante.overview;
