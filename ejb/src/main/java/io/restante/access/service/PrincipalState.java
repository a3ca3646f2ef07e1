package io.restante.access.service;

import java.time.Instant;

/**
 * A principal as administrators see it.
 *
 * @param subject the subject in its tokens of the identity provider, or null
 */
public record PrincipalState(
    String principalId,
    String name,
    PrincipalKind kind,
    long policyEpoch,
    Instant createdAt,
    Instant disabledAt,
    String subject,
    Instant erasingSince) {}
