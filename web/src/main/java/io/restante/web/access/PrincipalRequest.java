package io.restante.web.access;

import io.restante.access.service.PrincipalKind;

/**
 * A principal to create.
 *
 * @param subject the subject by which tokens of the identity provider name the principal, or null
 */
public record PrincipalRequest(String name, PrincipalKind kind, String subject) {}
