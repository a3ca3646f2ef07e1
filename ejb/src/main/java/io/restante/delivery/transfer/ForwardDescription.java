package io.restante.delivery.transfer;

import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.engine.resource.ListedKind;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.platform.backoff.Failing;
import io.restante.platform.database.ResultRow;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.List;

/**
 * Supplies the SQL by which the resource list and the overview read forwards. A forward has the
 * name of its queue.
 */
@ApplicationScoped
public class ForwardDescription implements ListedKind<ForwardDescription.Item>, OverviewPart {
  /** Names the peer and the domain only if the target is not in the domain of the source. */
  private static final String TARGET =
      """
      CONCAT(IF(f.peer IS NULL AND f.domain = (SELECT d.name FROM domain d WHERE d.id = r.domain_id),
        '', CONCAT(COALESCE(CONCAT(f.peer, ':'), ''), '/domains/', f.domain, '/')), 'queues/', f.queue)""";

  @Inject private AccessControl access;

  /**
   * A forward in a list.
   *
   * @param source the name of its queue
   * @param waitingMessages the messages of this queue without its dead letters
   */
  public record Item(String source, long waitingMessages, ForwardState state) {}

  @Override
  public String collection() {
    return "queues";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.TRANSFER_OPERATE);
  }

  @Override
  public String tables() {
    return "queue r JOIN queue_forward f ON f.queue_id = r.id LEFT JOIN queue_counter c ON c.queue_id = r.id";
  }

  @Override
  public String columns() {
    return "c.stored_messages - c.dead_letter_messages, f.peer, f.domain, f.queue, f.prefix,"
        + " f.runs_as, f.created_at, f.accepted_at, f.last_error, f.failing_since, f.next_at";
  }

  @Override
  public Item read(String domain, String name, ResultRow row) throws SQLException {
    return new Item(
        name,
        row.number(),
        new ForwardState(
            row.text(),
            row.text(),
            row.text(),
            row.text(),
            row.text(),
            row.instant(),
            row.instant(),
            Failing.of(row.text(), row.instant(), row.instant())));
  }

  /** Adds the forwards that back off. Only a caller that may read a forward gets its target. */
  @Override
  public void addTo(OverviewBuilder overview) {
    overview
        .rows(collection(), tables(), "r.id", "r.name")
        .granted(
            List.of(Capability.TRANSFER_OPERATE, Capability.QUEUE_MANAGE, Capability.QUEUE_INSPECT),
            "r.name")
        .find(AttentionCondition.failing("forward", "f.failing_since", "f.last_error", TARGET))
        .stream()
        .map(OverviewBuilder.ResourceAttention::entry)
        .map(entry -> mayRead(overview, entry.resource()) ? entry : entry.withoutTarget())
        .forEach(overview::add);
  }

  private boolean mayRead(OverviewBuilder overview, String source) {
    return access.allows(overview.caller(), Capability.TRANSFER_OPERATE, overview.domain(), source);
  }
}
