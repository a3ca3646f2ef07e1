package io.restante.delivery.mailbox;

import io.restante.access.Capability;
import io.restante.engine.resource.ListedKind;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.platform.database.ResultRow;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.List;

/** Supplies the SQL by which the resource list and the overview read the forwards of mailboxes. */
@ApplicationScoped
public class MailboxForwardDescription implements ListedKind<MailboxForwardState>, OverviewPart {

  @Override
  public String collection() {
    return "mailboxes";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.MAILBOX_MANAGE);
  }

  /** Begins with the forwards, because few of a million mailboxes have one. */
  @Override
  public String tables() {
    return "mailbox_forward f STRAIGHT_JOIN mailbox r FORCE INDEX (PRIMARY) ON r.id = f.mailbox_id";
  }

  @Override
  public String columns() {
    return MailboxForwardState.COLUMNS;
  }

  @Override
  public MailboxForwardState read(String domain, String name, ResultRow row) throws SQLException {
    return MailboxForwardState.read(name, row);
  }

  @Override
  public void addTo(OverviewBuilder overview) {
    overview
        .rows(this)
        .check(
            AttentionCondition.failing(
                "forward", "f.failing_since", "f.last_error", "CONCAT('queues/', f.queue)"));
  }
}
