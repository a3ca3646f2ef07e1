package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.engine.resource.ResourceQuery;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;

/** Lists the enrolled devices of a domain, also those whose mailbox was deleted. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class DeviceList {
  @Inject private ReceiverScan scan;
  @Inject private AccessControl access;
  @Inject private DeviceDescription kind;

  /**
   * Returns a page of the devices whose mailboxes the caller may manage.
   *
   * @param seenBefore null for all devices
   */
  public ScannedPage<ListedDevice> page(Caller caller, ResourceQuery query, Instant seenBefore) {
    ReceiverScan.Source<ListedDevice> source =
        new ReceiverScan.Source<>(
            "devices",
            kind,
            "COALESCE(v.seen_at, m.created_at, p.created_at)",
            ListedDevice::receiverSeenAt);
    ScannedPage<ListedDevice> page = scan.page(caller, source, query, seenBefore);
    // The id of a device is its id as a sender, and only administrators see the names of senders.
    return access.isAdministrator(caller)
        ? page
        : new ScannedPage<>(
            page.items().stream().map(ListedDevice::withoutPrincipal).toList(), page.nextCursor());
  }
}
