package io.restante.mailbox.device;

import io.restante.access.service.GrantRevocation;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/**
 * Ends the grants of devices whose mailbox an earlier release has deleted, in one pass over all
 * devices.
 *
 * <p>A batch locks the row of {@code leftover_grant_scan} without a wait, and then the principals
 * of such devices by ascending id. A crash undoes one batch, and any node continues there.
 */
@Stateless
public class LeftoverGrants {
  private static final SqlStatement LOCK_POSITION =
      new SqlStatement(
          "SELECT principal FROM leftover_grant_scan WHERE slot = 1 FOR UPDATE SKIP LOCKED");
  private static final SqlStatement MOVE_POSITION =
      new SqlStatement("UPDATE leftover_grant_scan SET principal = ? WHERE slot = 1");
  private static final SqlStatement END =
      new SqlStatement("DELETE FROM leftover_grant_scan WHERE slot = 1");
  private static final SqlStatement DEVICES =
      new SqlStatement(
          """
          SELECT d.principal, d.mailbox_id, o.name, d.name, m.id IS NULL AND NOT d.grants_ended
            AND (SELECT p.erasing_since FROM principal p WHERE p.id = d.principal) IS NULL
          FROM device d FORCE INDEX (device_principal)
          STRAIGHT_JOIN domain o ON o.id = d.domain_id LEFT JOIN mailbox m ON m.id = d.mailbox_id
          WHERE d.principal > ? ORDER BY d.principal LIMIT ?
          """);

  @PersistenceContext private EntityManager entities;
  @Inject private GrantRevocation grants;

  private record Device(long principal, long mailboxId, MailboxAddress address, boolean isLeft) {}

  /** Runs the next batch. Returns how many devices it has examined. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public int next(int limit) {
    List<Long> position = LOCK_POSITION.list(entities, ResultRow::number);
    if (position.isEmpty()) {
      return 0;
    }
    List<Device> devices =
        DEVICES.list(
            entities,
            row ->
                new Device(
                    row.number(),
                    row.number(),
                    new MailboxAddress(row.text(), row.text()),
                    row.flag()),
            position.getFirst(),
            limit);
    devices.stream()
        .filter(Device::isLeft)
        .forEach(device -> grants.endWithMailbox(null, device.address(), device.mailboxId()));
    if (devices.size() < limit) {
      END.execute(entities);
    } else {
      MOVE_POSITION.execute(entities, devices.getLast().principal());
    }
    return devices.size();
  }
}
