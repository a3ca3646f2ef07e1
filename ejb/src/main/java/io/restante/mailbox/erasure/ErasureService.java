package io.restante.mailbox.erasure;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.access.service.PrincipalService;
import io.restante.error.NotFoundException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.device.DeviceService;
import io.restante.mailbox.erasure.ErasureStore.Device;
import io.restante.platform.precondition.Precondition;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Begins erasures. A request locks and disables the principal, and a task does the rest. */
@Stateless
public class ErasureService {

  @Inject private ErasureStore store;
  @Inject private PrincipalService principals;
  @Inject private DeviceService devices;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;

  /** Begins to erase an enrolled device with its mailbox. */
  public void eraseDevice(Caller caller, MailboxAddress device, Precondition precondition) {
    access.require(caller, Capability.DEVICE_ERASE, device);
    devices.require(precondition, device);
    if (begin(caller, List.of(device)).isEmpty()) {
      throw new NotFoundException();
    }
  }

  /**
   * Begins to erase devices of one domain, and returns those that are enrolled. Locks their
   * principals by ascending id. A crash leaves all of them marked and audited, or none.
   */
  public Set<MailboxAddress> eraseDevices(Caller caller, List<MailboxAddress> addresses) {
    addresses.forEach(device -> access.require(caller, Capability.DEVICE_ERASE, device));
    return begin(caller, addresses);
  }

  private Set<MailboxAddress> begin(Caller caller, List<MailboxAddress> addresses) {
    List<Device> found = store.find(addresses);
    Map<String, Boolean> isNew =
        principals.beginErasures(new TreeSet<>(found.stream().map(Device::id).toList()));
    audit.recordAll(
        found.stream()
            .filter(device -> isNew.getOrDefault(device.principalId(), false))
            .map(device -> erasureOf(caller, device.address(), device.principalId()))
            .toList());
    return found.stream()
        .filter(device -> isNew.containsKey(device.principalId()))
        .map(Device::address)
        .collect(Collectors.toSet());
  }

  /**
   * Begins to erase a principal. If it is an enrolled device, this includes its mailbox, and the
   * audit also gets the record of {@link #eraseDevice}.
   */
  public void erasePrincipal(Caller caller, String principalId) {
    access.requireAdministrator(caller, "principal.erase");
    if (principals.beginErasure(principalId)) {
      audit.record(
          AuditEntry.of(caller.principalId(), "principal.erase").on("principals/" + principalId));
      store
          .deviceOf(principalId)
          .ifPresent(device -> audit.record(erasureOf(caller, device, principalId)));
    }
  }

  private static AuditEntry erasureOf(Caller caller, MailboxAddress device, String principalId) {
    return AuditEntry.of(caller.principalId(), "device.erase")
        .on(device)
        .withDetail("principal " + principalId);
  }
}
