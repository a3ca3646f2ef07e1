package io.restante.monitoring.overview;

import java.util.List;
import java.util.Map;

/**
 * The overview of a domain, as far as a caller may read it.
 *
 * @param totals has a value for each total, but may lack {@link DomainTotal#CONNECTED_DEVICES}
 */
public record DomainOverview(
    List<Attention> attention, List<OverviewFinding> findings, Map<DomainTotal, Long> totals) {}
