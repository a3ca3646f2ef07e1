package io.restante.mailbox.administration;

import java.time.Instant;

/**
 * A device in a list.
 *
 * @param principalId null unless the caller is an administrator
 * @param pendingCount null if its mailbox was deleted
 * @param receiverSeenAt null if it was never seen, or if its mailbox was deleted
 * @param erasingSince when its erasure began, or null
 */
public record ListedDevice(
    String name,
    String principalId,
    DeviceStatus state,
    Long pendingCount,
    Instant receiverSeenAt,
    Instant createdAt,
    Instant erasingSince) {

  ListedDevice withoutPrincipal() {
    return new ListedDevice(
        name, null, state, pendingCount, receiverSeenAt, createdAt, erasingSince);
  }

  /** The state of a device. The first one that applies counts. */
  public enum DeviceStatus {
    ERASING,
    DISABLED,
    NO_MAILBOX,
    ACTIVE
  }
}
