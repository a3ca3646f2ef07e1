package io.restante.web.access;

import io.restante.access.service.IssuerService;

/** The issuer whose tokens are accepted from now on, and what becomes of the stored subjects. */
public record IssuerRequest(String issuer, IssuerService.Subjects subjects) {}
