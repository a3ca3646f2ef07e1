package io.restante.mailbox.administration;

import io.restante.access.Capability;
import io.restante.engine.resource.ListedKind;
import io.restante.mailbox.administration.ListedDevice.DeviceStatus;
import io.restante.mailbox.service.ReceiverActivity;
import io.restante.platform.database.ResultRow;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.List;

/**
 * Supplies the SQL by which the list reads devices. The capabilities for devices do not open the
 * list, so a sign-up service cannot collect the names of all users.
 */
@ApplicationScoped
class DeviceDescription implements ListedKind<ListedDevice> {
  @Inject private ReceiverActivity receivers;

  @Override
  public String collection() {
    return "mailboxes";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.MAILBOX_MANAGE);
  }

  @Override
  public String tables() {
    return "device r FORCE INDEX (PRIMARY)"
        + " LEFT JOIN principal p ON p.id = r.principal"
        + " LEFT JOIN mailbox m ON m.id = r.mailbox_id"
        + " LEFT JOIN mailbox_receiver v ON v.mailbox_id = m.id";
  }

  @Override
  public String columns() {
    return """
        p.principal_id,
        CASE WHEN p.erasing_since IS NOT NULL THEN 'ERASING' WHEN p.disabled_at IS NOT NULL THEN 'DISABLED'
          WHEN m.id IS NULL THEN 'NO_MAILBOX' ELSE 'ACTIVE' END,
        m.pending_count, COALESCE(m.id, 0), v.seen_at, p.created_at, p.erasing_since""";
  }

  @Override
  public ListedDevice read(String domain, String name, ResultRow row) throws SQLException {
    return new ListedDevice(
        name,
        row.text(),
        DeviceStatus.valueOf(row.text()),
        row.numberOrNull(),
        receivers.lastSeen(row.number(), row.instant()),
        row.instant(),
        row.instant());
  }
}
