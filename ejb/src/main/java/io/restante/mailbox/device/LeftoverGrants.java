package io.restante.mailbox.device;

import io.restante.access.service.GrantRevocation;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.OptionalLong;

/**
 * Ends the grants of devices whose mailbox an earlier release has deleted. A batch is one
 * transaction, which locks the principals of such devices by ascending id. Any node can repeat it.
 */
@Stateless
public class LeftoverGrants {
  private static final int BATCH_SIZE = 2_000;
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

  /** Examines the devices after a principal. Returns the last principal, if more may follow. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public OptionalLong endAfter(long principal) {
    List<Device> devices =
        DEVICES.list(
            entities,
            row ->
                new Device(
                    row.number(),
                    row.number(),
                    new MailboxAddress(row.text(), row.text()),
                    row.flag()),
            principal,
            BATCH_SIZE);
    devices.stream()
        .filter(Device::isLeft)
        .forEach(device -> grants.endWithMailbox(null, device.address(), device.mailboxId()));
    return devices.size() < BATCH_SIZE
        ? OptionalLong.empty()
        : OptionalLong.of(devices.get(BATCH_SIZE - 1).principal());
  }
}
