package io.restante.access.service;

import io.restante.mailbox.MailboxAddress;
import io.restante.platform.precondition.SettingsTag;
import java.time.Instant;

/**
 * A principal as administrators see it.
 *
 * @param subject the subject in its tokens of the identity provider, or null
 * @param device the device for which it was enrolled, or null
 */
public record PrincipalState(
    String principalId,
    String name,
    PrincipalKind kind,
    long policyEpoch,
    Instant createdAt,
    Instant disabledAt,
    String subject,
    Instant erasingSince,
    MailboxAddress device) {

  /** Returns the tag of the subject. The grants have their epoch instead. */
  public String etag() {
    return SettingsTag.hash(principalId, subject);
  }
}
