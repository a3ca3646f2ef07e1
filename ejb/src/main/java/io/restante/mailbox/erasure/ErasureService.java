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
import io.restante.platform.precondition.Precondition;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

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
    String principalId = store.principalOf(device).orElseThrow(NotFoundException::new);
    if (principals.beginErasure(principalId)) {
      recordErasure(caller, device, principalId);
    }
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
      store.deviceOf(principalId).ifPresent(device -> recordErasure(caller, device, principalId));
    }
  }

  private void recordErasure(Caller caller, MailboxAddress device, String principalId) {
    audit.record(
        AuditEntry.of(caller.principalId(), "device.erase")
            .on(device)
            .withDetail("principal " + principalId));
  }
}
