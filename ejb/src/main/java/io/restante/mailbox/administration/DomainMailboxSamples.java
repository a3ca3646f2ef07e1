package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.ResourceKind;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.monitoring.sample.SampledKind;
import io.restante.platform.database.JsonList;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.stream.JsonGenerator;
import java.util.List;
import java.util.Map;

/**
 * Defines the samples of all mailboxes of a domain, as sums. A round reads only the mailboxes that
 * it has just sampled, so idle mailboxes cost nothing.
 */
@ApplicationScoped
public class DomainMailboxSamples implements SampledKind<DomainMailboxSamples.AllMailboxes> {
  /** It is above that of mailboxes, so their samples of the same round are stored already. */
  private static final int CODE = 6;

  /**
   * Adds the growth of this round to the earlier counters of the domain. The pending envelopes come
   * from {@link MailboxSummaries}, because a sum of changes would miss deleted mailboxes. Without
   * current summaries, the earlier number stays.
   */
  private static final String COUNTERS =
      """
      SELECT u.id, SUM(u.sent) AS sent, 0 AS leased, SUM(u.finished) AS finished, 0 AS parked,
          SUM(u.pending) AS stored, 0 AS dead, NULL AS oldest_seconds, SUM(u.expired) AS expired
        FROM (
          SELECT e.subject AS id, e.total_sent AS sent, e.total_finished AS finished,
              e.total_expired AS expired, IF(?6 IS NULL, e.stored, 0) AS pending
            FROM sample_counter e WHERE e.kind = %d
          UNION ALL SELECT m.domain_id, SUM(x.sent), SUM(x.finished), SUM(x.expired), 0
            FROM sample x STRAIGHT_JOIN mailbox m FORCE INDEX (PRIMARY) ON m.id = x.subject
            WHERE x.span = 1 AND x.at = ?5 AND x.kind = %d GROUP BY m.domain_id
          UNION ALL SELECT k.id, 0, 0, 0, k.pending
            FROM JSON_TABLE(COALESCE(?6, '[]'), '$[*]'
              COLUMNS (id BIGINT PATH '$[0]', pending BIGINT PATH '$[1]')) k
        ) u GROUP BY u.id
      """
          .formatted(CODE, MailboxDescription.SAMPLE_CODE);

  @Inject private DomainService domains;
  @Inject private MailboxDescription mailboxes;
  @Inject private MailboxSummaries summaries;

  /** The mailboxes of a domain. Only a grant on all of them matches this address. */
  public record AllMailboxes(String domain) implements Address {
    public AllMailboxes {
      Identifiers.require("domain", domain);
    }

    @Override
    public String resource() {
      return ResourceKind.MAILBOX.path("*");
    }
  }

  @Override
  public List<Capability> readers() {
    return mailboxes.readers();
  }

  @Override
  public Source source() {
    return new Source(CODE, "domain", COUNTERS, mailboxes.source().series());
  }

  @Override
  public String valuesInMemory() {
    return summaries
        .pendingByDomain()
        .map(pending -> JsonList.of(pending.entrySet(), DomainMailboxSamples::write))
        .orElse(null);
  }

  @Override
  public long requireId(Caller caller, AllMailboxes address) {
    return domains.requireId(address.domain());
  }

  private static void write(Map.Entry<Long, Long> pending, JsonGenerator json) {
    json.writeStartArray().write(pending.getKey()).write(pending.getValue()).writeEnd();
  }
}
