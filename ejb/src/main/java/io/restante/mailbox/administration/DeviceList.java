package io.restante.mailbox.administration;

import io.restante.access.Caller;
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
    return scan.page(caller, source, query, seenBefore);
  }
}
