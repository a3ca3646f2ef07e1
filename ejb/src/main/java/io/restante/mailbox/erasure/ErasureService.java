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
import io.restante.platform.database.MixedVersions;
import io.restante.platform.precondition.Precondition;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

/** Begins erasures. A request locks and disables the principal, and a task does the rest. */
@Stateless
public class ErasureService {
  private static final int MIGRATION = 39;

  @Inject private ErasureStore store;
  @Inject private PrincipalService principals;
  @Inject private DeviceService devices;
  @Inject private AccessControl access;
  @Inject private MixedVersions versions;
  @Inject private AuditTrail audit;

  /** Begins to erase an enrolled device with its mailbox. */
  public void eraseDevice(Caller caller, MailboxAddress device, Precondition precondition) {
    access.require(caller, Capability.DEVICE_ERASE, device);
    devices.require(precondition, device);
    String principalId = store.principalOf(device).orElseThrow(NotFoundException::new);
    begin(
        principalId,
        AuditEntry.of(caller.principalId(), "device.erase")
            .on(device)
            .withDetail("principal " + principalId));
  }

  /** Begins to erase a principal. If it is an enrolled device, this includes its mailbox. */
  public void erasePrincipal(Caller caller, String principalId) {
    access.requireAdministrator(caller, "principal.erase");
    begin(
        principalId,
        AuditEntry.of(caller.principalId(), "principal.erase").on("principals/" + principalId));
  }

  private void begin(String principalId, AuditEntry entry) {
    versions.require(MIGRATION, "Erasure");
    if (principals.beginErasure(principalId)) {
      audit.record(entry);
    }
  }
}
