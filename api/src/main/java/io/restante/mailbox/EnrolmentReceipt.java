package io.restante.mailbox;

import java.time.Instant;
import java.util.List;

/**
 * The result of the enrolment of a device.
 *
 * @param device the device after the request
 * @param created false if the device was enrolled before
 * @param tokenId the id of the token that the request has issued, or null
 * @param token this token, or null. No later response shows it, not even a replayed one
 * @param tokenExpiresAt when this token expires, or null for never
 * @param warnings a sentence for each part of the request that was not done, such as a token
 */
public record EnrolmentReceipt(
    DeviceState device,
    boolean created,
    String tokenId,
    String token,
    Instant tokenExpiresAt,
    List<String> warnings) {

  /** Copies the list. */
  public EnrolmentReceipt {
    warnings = List.copyOf(warnings);
  }

  /** Returns a text without the token. */
  @Override
  public String toString() {
    return "EnrolmentReceipt[" + device.principalId() + ", created=" + created + "]";
  }
}
