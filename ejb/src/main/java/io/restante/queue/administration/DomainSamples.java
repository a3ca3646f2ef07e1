package io.restante.queue.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.ResourceKind;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.monitoring.sample.ChartSeries;
import io.restante.monitoring.sample.LastSampleStore;
import io.restante.monitoring.sample.SampledKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.List;

/** Defines the metric samples of a domain, which are the sums of the samples of its queues. */
@ApplicationScoped
public class DomainSamples implements SampledKind<DomainSamples.AllQueues> {
  /** It is above that of queues, so their samples of the same round are stored already. */
  private static final int CODE = 2;

  /**
   * Adds the growth of the queues to the earlier counters of the domain. A sum of their counters
   * would fall when a queue is deleted.
   */
  private static final String COUNTERS =
      """
      SELECT d.id,
          COALESCE(MAX(e.total_sent), 0) + COALESCE(SUM(s.sent), 0) AS sent,
          COALESCE(MAX(e.total_leased), 0) + COALESCE(SUM(s.leased), 0) AS leased,
          COALESCE(MAX(e.total_finished), 0) + COALESCE(SUM(s.finished), 0) AS finished,
          COALESCE(MAX(e.total_parked), 0) + COALESCE(SUM(s.parked), 0) AS parked,
          COALESCE(SUM(s.stored), 0) AS stored, COALESCE(SUM(s.dead), 0) AS dead,
          MAX(s.oldest_seconds) AS oldest_seconds
        FROM domain d LEFT JOIN sample_counter e ON e.kind = %d AND e.subject = d.id
          LEFT JOIN queue q ON q.domain_id = d.id%s
        GROUP BY d.id
      """
          .formatted(CODE, LastSampleStore.join(QueueDescription.SAMPLE_CODE, "q.id"));

  @Inject private DomainService domains;

  /** The queues of a domain. Only a grant on all of them matches this address. */
  public record AllQueues(String domain) implements Address {
    public AllQueues {
      Identifiers.require("domain", domain);
    }

    @Override
    public String resource() {
      return ResourceKind.QUEUE.path("*");
    }
  }

  @Override
  public List<Capability> readers() {
    return QueueDescription.READERS;
  }

  @Override
  public Source source() {
    return new Source(
        CODE, "domain", COUNTERS, EnumSet.complementOf(EnumSet.of(ChartSeries.EXPIRED)));
  }

  @Override
  public long requireId(Caller caller, AllQueues address) {
    return domains.requireId(address.domain());
  }
}
